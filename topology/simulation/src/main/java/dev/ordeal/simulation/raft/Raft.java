package dev.ordeal.simulation.raft;

import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.SimulatedWorld;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The Raft state machine of one running member, with pre-vote, check-quorum and read-index as in
 * etcd. A leader that has not heard from a majority for an election timeout steps down; a member
 * that has heard from a leader within one does not vote, unless that leader transfers its
 * leadership.
 */
final class Raft<C> {
  private static final int NONE = -1;

  private final SimulatedWorld world;
  private final OsProcess process;
  private final RaftDisk<C> disk;
  private final int me;
  private final int members;
  private final RaftSettings settings;
  private final Owner<C> owner;
  private final RandomGenerator random;

  private Role role = Role.FOLLOWER;
  private int leader = NONE;
  private long commit;
  private long electionDue;
  private long heardOfLeader = Long.MIN_VALUE / 2;
  private int transferee = NONE;
  private int votes;
  private boolean[] voted;
  private final Followers followers;
  private long durable;
  private long quorumCheck;
  private final ReadIndex reads;

  enum Role {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
  }

  /** The kind of a vote request; {@code TRANSFER} follows a leadership transfer. */
  private enum VoteKind {
    PRE_VOTE,
    VOTE,
    TRANSFER
  }

  /** The member around this state machine. */
  interface Owner<C> {
    /** Sends a message to another member; {@code arrival} runs at the receiver. */
    void send(int to, Consumer<Raft<C>> arrival);

    /** A random duration of an fsync, in nanoseconds. */
    long fsync();

    void committed(long index, RaftEntry<C> entry);

    void becameLeader();

    void lostLeadership();

    /** Another member, or none, is now known as the leader. */
    void leaderChanged();
  }

  Raft(
      SimulatedWorld world,
      OsProcess process,
      RaftDisk<C> disk,
      int me,
      int members,
      RaftSettings settings,
      Owner<C> owner,
      RandomGenerator random) {
    this.world = world;
    this.process = process;
    this.disk = disk;
    this.me = me;
    this.members = members;
    this.settings = settings;
    this.owner = owner;
    this.random = random;
    this.commit = disk.applied;
    this.durable = disk.last();
    this.voted = new boolean[members];
    this.followers = new Followers(me, members);
    this.reads = new ReadIndex(me, followers);
  }

  void start() {
    resetElection();
    watchElection(electionDue);
  }

  boolean isLeader() {
    return role == Role.LEADER;
  }

  /** The index of the leader; negative where none is known. */
  int leader() {
    return leader;
  }

  /** The index up to which the leader knows the log of {@code member} to be on its disk. */
  long acknowledged(int member) {
    return followers.match(member);
  }

  private void follow(int member) {
    if (leader != member) {
      leader = member;
      owner.leaderChanged();
    }
  }

  /** Gives up the leader, or the leadership, before the election timeout. */
  void forgetLeader() {
    heardOfLeader = Long.MIN_VALUE / 2;
    stepDown();
  }

  void startElection() {
    campaign(settings.preVote() ? VoteKind.PRE_VOTE : VoteKind.VOTE);
  }

  private void resetElection() {
    electionDue = world.nanos() + settings.election() + random.nextLong(settings.spread());
  }

  private void watchElection(long at) {
    world.after(at - world.nanos(), () -> process.handle(() -> electionTimer(at)));
  }

  private void electionTimer(long plannedAt) {
    long now = world.nanos();
    if (now - plannedAt > settings.heartbeat()) {
      // The process was frozen: missed ticks are not made up for.
      resetElection();
    } else if (role != Role.LEADER && now >= electionDue) {
      startElection();
    }
    watchElection(Math.max(electionDue, now + settings.heartbeat()));
  }

  private void campaign(VoteKind kind) {
    boolean preVote = kind == VoteKind.PRE_VOTE;
    resetElection();
    follow(NONE);
    role = preVote ? Role.PRE_CANDIDATE : Role.CANDIDATE;
    voted = new boolean[members];
    voted[me] = true;
    votes = 1;
    long term = disk.term + 1;
    if (!preVote) {
      disk.term = term;
      disk.votedFor = me;
    }
    if (votes >= followers.majority()) {
      won(kind);
      return;
    }
    long last = disk.last();
    long lastTerm = disk.termAt(last);
    int from = me;
    for (int to = 0; to < members; to++) {
      if (to != me) {
        owner.send(to, other -> other.onVoteRequest(from, term, last, lastTerm, kind));
      }
    }
  }

  private void onVoteRequest(int from, long term, long last, long lastTerm, VoteKind kind) {
    boolean preVote = kind == VoteKind.PRE_VOTE;
    boolean hasLeader =
        settings.votesOnlyWithoutLeader()
            ? leader != NONE && leader != from
            : role == Role.LEADER || world.nanos() - heardOfLeader < settings.election();
    if (hasLeader && kind != VoteKind.TRANSFER) {
      return;
    }
    if (!preVote) {
      adoptNewerTerm(term);
    }
    long mine = disk.last();
    boolean upToDate =
        lastTerm > disk.termAt(mine) || lastTerm == disk.termAt(mine) && last >= mine;
    boolean canVote =
        preVote
            ? term > disk.term
            : term == disk.term && (disk.votedFor == NONE || disk.votedFor == from);
    boolean granted = upToDate && canVote;
    if (granted && !preVote) {
      disk.votedFor = from;
      resetElection();
    }
    int voter = me;
    long answered = granted ? term : disk.term;
    world.after(
        preVote ? 0 : owner.fsync(),
        () ->
            process.handle(
                () -> owner.send(from, other -> other.onVote(voter, answered, granted, kind))));
  }

  private void onVote(int from, long term, boolean granted, VoteKind kind) {
    if (!granted) {
      adoptNewerTerm(term);
      return;
    }
    boolean expected =
        kind == VoteKind.PRE_VOTE
            ? role == Role.PRE_CANDIDATE && term == disk.term + 1
            : role == Role.CANDIDATE && term == disk.term;
    if (expected && !voted[from]) {
      voted[from] = true;
      votes++;
      if (votes >= followers.majority()) {
        won(kind);
      }
    }
  }

  private void won(VoteKind kind) {
    if (kind == VoteKind.PRE_VOTE) {
      campaign(VoteKind.VOTE);
      return;
    }
    role = Role.LEADER;
    follow(me);
    transferee = NONE;
    followers.begin(disk.last(), reads.latest());
    followers.matched(me, durable);
    quorumCheck = world.nanos() + settings.leaderLease();
    propose(null, 0);
    owner.becameLeader();
    long term = disk.term;
    world.after(settings.heartbeat(), () -> process.handle(() -> heartbeat(term)));
  }

  private void heartbeat(long term) {
    if (role != Role.LEADER || disk.term != term) {
      return;
    }
    if (world.nanos() >= quorumCheck) {
      quorumCheck = world.nanos() + settings.leaderLease();
      if (!followers.hasQuorum()) {
        stepDown();
        return;
      }
      transferee = NONE;
    }
    broadcast(true);
    world.after(settings.heartbeat(), () -> process.handle(() -> heartbeat(term)));
  }

  private void stepDown() {
    boolean led = role == Role.LEADER;
    role = Role.FOLLOWER;
    follow(NONE);
    reads.clear();
    resetElection();
    if (led) {
      owner.lostLeadership();
    }
  }

  private void adoptNewerTerm(long term) {
    if (term > disk.term) {
      disk.term = term;
      disk.votedFor = NONE;
      stepDown();
    }
  }

  /**
   * Transfers the leadership to the follower with the longest log once it has all entries of this
   * member. Proposals are dropped until then; a transfer that takes longer than an election timeout
   * is given up.
   */
  void transferLeadership() {
    if (role == Role.LEADER && members > 1) {
      transferee = followers.longest();
      quorumCheck = world.nanos() + settings.election();
      sendTimeoutNow();
    }
  }

  private void sendTimeoutNow() {
    if (transferee != NONE && followers.match(transferee) == disk.last()) {
      long term = disk.term;
      owner.send(transferee, other -> other.onTimeoutNow(term));
    }
  }

  private void onTimeoutNow(long term) {
    if (term == disk.term && role != Role.LEADER) {
      campaign(VoteKind.TRANSFER);
    }
  }

  /** Appends an entry and replicates it; only for a leader. */
  void propose(@Nullable C command, long request) {
    if (transferee != NONE) {
      return;
    }
    disk.append(new RaftEntry<>(disk.term, command, request));
    long index = disk.last();
    long term = disk.term;
    world.after(
        owner.fsync(),
        () ->
            process.handle(() -> {
              durable = Math.max(durable, Math.min(index, disk.last()));
              if (role == Role.LEADER && disk.term == term) {
                followers.matched(me, durable);
                advanceCommit();
              }
            }));
    broadcast(false);
  }

  /** Sends each follower the entries it lacks; a heartbeat also repeats unconfirmed ones. */
  private void broadcast(boolean heartbeat) {
    for (int to = 0; to < members; to++) {
      if (to != me) {
        sendTo(to, heartbeat);
      }
    }
  }

  private void sendTo(int to, boolean heartbeat) {
    boolean probing = followers.isProbed(to);
    long before = probing || !heartbeat ? followers.next(to) - 1 : followers.match(to);
    List<RaftEntry<C>> entries = disk.after(before);
    long beforeTerm = disk.termAt(before);
    long term = disk.term;
    long leaderCommit = commit;
    long read = reads.latest();
    int from = me;
    if (!probing) {
      followers.sentUpTo(to, disk.last());
    }
    owner.send(
        to, other -> other.onAppend(from, term, before, beforeTerm, entries, leaderCommit, read));
  }

  private void onAppend(
      int from,
      long term,
      long before,
      long beforeTerm,
      List<RaftEntry<C>> entries,
      long leaderCommit,
      long read) {
    int follower = me;
    if (term < disk.term) {
      long mine = disk.term;
      owner.send(from, other -> other.onAppended(follower, mine, false, 0, read));
      return;
    }
    adoptNewerTerm(term);
    if (role != Role.FOLLOWER) {
      role = Role.FOLLOWER;
    }
    follow(from);
    heardOfLeader = world.nanos();
    resetElection();
    if (before > disk.last() || disk.termAt(before) != beforeTerm) {
      long hint = Math.min(disk.last(), before - 1);
      owner.send(from, other -> other.onAppended(follower, term, false, hint, read));
      return;
    }
    boolean wrote = false;
    long index = before;
    for (RaftEntry<C> entry : entries) {
      index++;
      if (index <= disk.last() && disk.termAt(index) != entry.term()) {
        disk.truncateAfter(index - 1);
        durable = Math.min(durable, index - 1);
      }
      if (index > disk.last()) {
        disk.append(entry);
        wrote = true;
      }
    }
    long matched = index;
    commitTo(Math.min(leaderCommit, matched));
    LongConsumer answer =
        upTo -> owner.send(from, other -> other.onAppended(follower, term, true, upTo, read));
    if (wrote) {
      world.after(
          owner.fsync(),
          () ->
              process.handle(() -> {
                durable = Math.max(durable, Math.min(matched, disk.last()));
                answer.accept(matched);
              }));
    } else {
      // Entries that were repeated may still wait for their fsync.
      boolean isSentAfterFsync = settings.slowDisk() == RaftSettings.SlowDiskEffect.ALL_MESSAGES;
      answer.accept(isSentAfterFsync ? matched : Math.min(matched, durable));
    }
  }

  private void onAppended(int from, long term, boolean success, long matched, long read) {
    adoptNewerTerm(term);
    if (role != Role.LEADER || term != disk.term) {
      return;
    }
    followers.answered(from, read);
    confirmReads();
    if (!success) {
      followers.disagreed(from, matched);
      sendTo(from, false);
    } else if (followers.matched(from, matched)) {
      advanceCommit();
      sendTimeoutNow();
    }
  }

  private void advanceCommit() {
    long agreed = followers.agreed();
    if (agreed > commit && disk.termAt(agreed) == disk.term) {
      commitTo(agreed);
      confirmReads();
      if (settings.announcesCommits() && role == Role.LEADER) {
        broadcast(false);
      }
    }
  }

  private void commitTo(long index) {
    commit = Math.max(commit, index);
    while (disk.applied < commit) {
      disk.applied++;
      owner.committed(disk.applied, disk.at(disk.applied));
    }
  }

  /**
   * Calls {@code then} with the index that must be applied before a read, once a majority has
   * confirmed that this member is still the leader; never if it is not.
   */
  void readIndex(Consumer<Long> then) {
    reads.add(then);
    if (members == 1) {
      confirmReads();
    } else {
      broadcast(true);
    }
  }

  private void confirmReads() {
    // A leader knows the commit index only once an entry of its own term is committed.
    if (disk.termAt(commit) == disk.term) {
      reads.confirm(commit);
    }
  }
}

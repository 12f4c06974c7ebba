/* The protocol of docs/agent/fast-failover.md. Property: once a standby has been promoted, the old primary has
 * acknowledged no commit that this standby lacks, and never will.
 *
 * The old primary stays alive throughout, and standbys may suspect it at any time. Messages and requests to
 * the DCS take any time, also after their sender has restarted. A request that compares a revision has a
 * flag, which every change of that key clears.
 *
 * N standbys (2 or 3), of which a commit waits for K; W records of WAL. Ballots, restarts and changes
 * of the synchronous standbys are unlimited, unless `fixed` is defined. Each other macro that is tested below
 * plants a mistake; see ./check. A reload is one step here; synchronous.pml has the processes that act on it.
 */
#ifndef N
#define N 2
#endif
#ifndef K
#define K 1
#endif
#ifndef W
#define W 1
#endif

#define ALL ((1 << N) - 1)
#define IN(set, i) (((set) >> (i)) & 1)
#define SIZE(set) (IN(set, 0) + IN(set, 1) + IN(set, 2))
#define THOSE(test, value) (test(0, value) + 2 * test(1, value) + 4 * test(2, value))

/* ---- the old primary */
byte wal, acknowledged;
byte names = ALL, count = K, since; /* synchronous_standby_names in effect, and the WAL at that time */
byte nextNames = ALL, nextCount = K;/* in its configuration file */

/* ---- the DCS */
mtype = { old, other, free };
mtype leader = old;
mtype syncLeader = old;
byte voters = ALL, quorum = N - K;  /* as the old primary last wrote them */
bool claimed;
bool ballot;
byte voted, votes[3];

/* ---- a standby: its server */
byte flushed[3];
bool configured[3];                 /* primary_conninfo names the old primary: in the file, */
bool loaded[3];                     /* and in the startup process */
bool requested[3], receiver[3];     /* the postmaster is about to start a WAL receiver; one runs */
bool replaying[3];                  /* after a restart; the end of its WAL is unknown */

/* ---- a standby: its agent */
bool connecting[3];                 /* it has decided to connect, in the cycle or in a job */
bool voting[3];
bool current[3];                    /* the ballot is still as it has read it */
byte sent[3];                       /* 1 + the position in its vote, while that request is valid */

/* ---- the new leader */
byte takeover, promoting;           /* 1 + the standby whose request is valid, and that is being promoted */
bool promoted;
byte fork;

#define HAS(i, position) (flushed[i] >= (position))
#define VOTED_AT_MOST(i, position) (votes[i] <= (position))
#define FLUSHED_AT_MOST(i, position) (flushed[i] <= (position))

/* The two conditions of Quorum. */
#define OVERLAPS(v, q, s, n) ((v) == 0 || SIZE((v) | (s)) <= (q) + (n))
#ifdef KEY_BEFORE_CATCHING_UP
#define KEEPS_COMMITS(v, q) true
#else
#define KEEPS_COMMITS(v, q) \
  ((voters != 0 && (q) >= quorum + SIZE((v) & ~voters)) || SIZE((v) & ~(names & THOSE(HAS, since))) <= (q))
#endif
#ifdef KEY_BEFORE_THE_RELOAD
#define RELOADED true
#else
#define RELOADED (names == nextNames && count == nextCount)
#endif
#ifdef SYNC_NOT_COMPARED
#define SYNC_CHANGES
#else
#define SYNC_CHANGES takeover = 0;
#endif

/* It changes the names by its last read of the key, even if it is no longer the leader. */
#define NAMES(s, n) \
  :: d_step { names == nextNames && count == nextCount && OVERLAPS(voters, quorum, s, n) -> \
       nextNames = s; nextCount = n }
#define KEY(v, q) \
  :: d_step { leader == old && RELOADED && OVERLAPS(v, q, names, count) && KEEPS_COMMITS(v, q) -> \
       voters = v; quorum = q; syncLeader = old; SYNC_CHANGES }

inline closeBallot() {
  ballot = false; voted = 0; votes[0] = 0; votes[1] = 0; votes[2] = 0; takeover = 0;
#ifndef VOTE_NOT_COMPARED
  current[0] = false; current[1] = false; current[2] = false; sent[0] = 0; sent[1] = 0; sent[2] = 0
#endif
}

#if defined(VOTE_FORGOTTEN)
#define MAY_CONNECT (leader == old)
#elif defined(CASCADES_FROM_THE_OLD_PRIMARY)
#define MAY_CONNECT (!ballot)
#else
#define MAY_CONNECT (leader == old && !ballot)
#endif
#ifdef VOTES_DURING_A_JOB
#define IDLE(i) (!voting[i])
#else
#define IDLE(i) (!voting[i] && !connecting[i])
#endif
#if defined(VOTES_AFTER_THE_RELOAD)
#define FENCED(i) (!loaded[i])
#elif defined(VOTES_WHILE_NO_RECEIVER_RUNS)
#define FENCED(i) (!receiver[i])
#else
#define FENCED(i) (!loaded[i] && !requested[i] && !receiver[i])
#endif
#ifdef VOTES_WITH_THE_REPLAYED_POSITION
#define KNOWS_ITS_WAL(i) true
#else
#define KNOWS_ITS_WAL(i) (!replaying[i])
#endif
#if defined(ONE_VOTE_TOO_FEW)
#define WINS(i) (SIZE(voted & voters & THOSE(VOTED_AT_MOST, votes[i])) >= quorum)
#elif defined(POSITIONS_NOT_COMPARED)
#define WINS(i) (SIZE(voted & voters) > quorum)
#else
#define WINS(i) (SIZE(voted & voters & THOSE(VOTED_AT_MOST, votes[i])) > quorum)
#endif
#ifdef RETAKES_THE_KEY
#define WAS_REPLACED false
#else
#define WAS_REPLACED (claimed && syncLeader != old)
#endif

#ifdef ELECTS_AT_ONCE_AFTER_A_RELEASE
#define ELECTS true
#else
#define ELECTS false /* not before the old primary has stopped */
#endif

#define SERVER(i) \
  :: d_step { receiver[i] && flushed[i] < wal -> flushed[i]++ } \
  :: d_step { loaded[i] != configured[i] -> loaded[i] = configured[i] } \
  :: d_step { loaded[i] && !replaying[i] && !receiver[i] -> requested[i] = true } \
  :: d_step { requested[i] -> requested[i] = false; receiver[i] = true } \
  :: d_step { receiver[i] -> receiver[i] = false } \
  :: d_step { requested[i] = false; receiver[i] = false; loaded[i] = configured[i]; replaying[i] = true } \
  :: d_step { replaying[i] -> replaying[i] = false }

#define AGENT(i) \
  :: d_step { !voting[i] && MAY_CONNECT -> connecting[i] = true } \
  :: d_step { connecting[i] -> connecting[i] = false; configured[i] = true } \
  :: d_step { ballot && !IN(voted, i) && IDLE(i) -> \
       voting[i] = true; current[i] = true; configured[i] = false } \
  :: d_step { voting[i] && FENCED(i) && KNOWS_ITS_WAL(i) -> \
       voting[i] = false; sent[i] = (current[i] -> 1 + (replaying[i] -> 0 : flushed[i]) : 0); current[i] = false } \
  :: d_step { sent[i] && ballot -> \
       voted = voted | (1 << i); votes[i] = sent[i] - 1; sent[i] = 0 } \
  :: d_step { voting[i] = false; current[i] = false; connecting[i] = false } /* a restart, or a timeout */ \
  :: d_step { leader == old && syncLeader == old && !promoted && IN(voted & voters, i) && WINS(i) -> \
       takeover = i + 1 } \
  /* An ordinary election, in which no WAL receiver is stopped. */ \
  :: d_step { leader == free && ELECTS && syncLeader == old && IN(voters, i) \
       && SIZE(voters & THOSE(FLUSHED_AT_MOST, flushed[i])) > quorum -> \
       leader = other; syncLeader = other; promoting = i + 1 }

active proctype cluster() {
  byte i;
  d_step {
    for (i : 0 .. N - 1) { configured[i] = true; loaded[i] = true; receiver[i] = true }
    i = 0
  }
end:
  do
  :: d_step { wal < W -> wal++ }
  :: d_step { acknowledged < wal && SIZE(names & THOSE(HAS, acknowledged + 1)) >= count ->
       acknowledged++; assert(!promoted || acknowledged <= fork) }
  :: d_step { names != nextNames || count != nextCount -> names = nextNames; count = nextCount; since = wal }
#ifndef fixed
  NAMES(ALL, K) NAMES(ALL, 1) NAMES(1, 1) NAMES(ALL - 1, 1) NAMES(0, 0)
  KEY(ALL, N - K) KEY(ALL, N - 1) KEY(1, 0) KEY(ALL - 1, N - 2) KEY(0, 0)
#endif
  SERVER(0) AGENT(0)
  SERVER(1) AGENT(1)
#if N > 2
  SERVER(2) AGENT(2)
#endif
  :: d_step { leader == old && !ballot -> ballot = true }
  :: d_step { ballot -> closeBallot() }
  :: d_step { takeover -> leader = other; syncLeader = other; claimed = true; promoting = takeover; closeBallot() }
  :: d_step { promoting -> promoted = true; fork = flushed[promoting - 1]; promoting = 0; assert(fork >= acknowledged) }
  /* A failed promotion restores the key sync and releases the leader key. */
  :: d_step { promoting -> promoting = 0; syncLeader = old; leader = free }
  /* Later leaders come and go. */
  :: d_step { promoted && leader == other -> leader = free }
  :: d_step { promoted && leader == free -> leader = other }
  :: d_step { leader == free && !WAS_REPLACED -> leader = old }
  od
}

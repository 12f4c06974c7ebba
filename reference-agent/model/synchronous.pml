/* Synchronous and quorum mode as in docs/agent/synchronous.md, from the promotion of a standby on. Synchronous
 * mode is the case in which commits wait for all names. Properties: the server acknowledges nothing
 * unless it is the leader, and every standby that could win an election has all acknowledged commits.
 * With -Dstrict, the key also keeps a possible winner once it has one. With -Dpatroni, standby 2
 * ignores the quorum, as Patroni does in synchronous mode.
 *
 * The checkpointer and each WAL sender reload on their own, after any delay. Standby 0 is the former leader,
 * whose WAL has diverged. Record 1 was acknowledged before the promotion, perhaps by this node alone;
 * record 2 is on the new timeline. Each macro in capitals that is tested below plants a mistake; see ./check.
 */
#define W 2
#define FOLLOWERS 6
#define IN(set, i) (((set) >> (i)) & 1)
#define SIZE(set) (IN(set, 0) + IN(set, 1) + IN(set, 2))
#define THOSE(test, value) (test(0, value) + 2 * test(1, value) + 4 * test(2, value))
#define WITHIN(some, all) (((some) & ~(all)) == 0)

/* ---- the promoted server */
bool leads;
byte wal = 1, acknowledged = 1;
byte names = FOLLOWERS, count = 1;  /* in the configuration file */
bool waits = true;                  /* what the checkpointer has published */
byte candidates = FOLLOWERS;        /* each WAL sender publishes whether it is named, */
byte needs[3] = 1;                  /* and releases commits by its own count */
bool checkpointerSignaled;
byte sendersSignaled;

/* ---- its agent, and the key sync */
bool effective;
byte since;
byte voters, quorum;
bool listed;

/* ---- the standbys */
byte flushed[3];
byte diverged = 1;

#define HAS(i, position) (flushed[i] >= (position))
#ifdef FOREIGN_RECEIVER_TAKES_A_NAME
#define CONFIRMS(i, position) (i == 1 || HAS(i, position))
#else
#define CONFIRMS HAS
#endif
#define RELEASES(i, position) (IN(candidates, i) && SIZE(candidates & THOSE(CONFIRMS, position)) >= needs[i])

/* Diverged WAL is the longest, but on the old timeline. */
#ifdef VOTES_IGNORE_THE_TIMELINE
#define REPORTS(i) (IN(diverged, i) -> 2 * W + 1 : 2 * flushed[i])
#else
#define REPORTS(i) (IN(diverged, i) -> 3 : 2 * flushed[i])
#endif
#define AT_MOST(i, position) (REPORTS(i) <= (position))
#if defined(patroni) || defined(QUORUM_WITH_A_PATRONI_VOTER)
#define IGNORANT 4
#else
#define IGNORANT 0
#endif
#define WINS(i) (IN(voters, i) && (IN(IGNORANT, i) || SIZE(voters & THOSE(AT_MOST, REPORTS(i))) > quorum))

#if defined(CHECKPOINTER_NOT_OBSERVED)
#define RELOADED (sendersSignaled == 0)
#elif defined(SENDERS_NOT_OBSERVED)
#define RELOADED (!checkpointerSignaled)
#else
#define RELOADED (!checkpointerSignaled && sendersSignaled == 0)
#endif

/* The conditions of Quorum and SynchronousPlanner. */
#ifdef QUORUM_WITH_A_PATRONI_VOTER
#define READABLE(v, q) true
#else
#define READABLE(v, q) ((q) == 0 || ((v) & IGNORANT) == 0)
#endif
#ifdef STRICT_MODE_EMPTIES_THE_KEY
#define strict
#define ALLOWED(v, q) true
#elif defined(strict)
#define ALLOWED(v, q) (SIZE(v) > (q))
#else
#define ALLOWED(v, q) true
#endif
#ifdef NAMES_OUTSIDE_THE_KEY
#define COVERS(v, q, s, n) ((v) == 0 || SIZE((v) | (s)) <= (q) + (n))
#else
#define COVERS(v, q, s, n) ((v) == 0 || (WITHIN(s, v) && SIZE(v) <= (q) + (n)))
#endif
#ifdef SUCCESSOR_NOT_AWAITED
#define CONFIRMED (effective -> names : 0)
#else
#define CONFIRMED (effective -> names & THOSE(HAS, since) : 0)
#endif
#define KEEPS_COMMITS(v, q) \
  ((voters != 0 && WITHIN(voters, v) && (q) >= quorum + SIZE((v) & ~voters)) || SIZE((v) & ~CONFIRMED) <= (q))

/* The checkpointer matters only if the value is or was empty. */
#define NAMES(s, n) \
  :: d_step { leads && ((s) & diverged) == 0 && COVERS(voters, quorum, s, n) -> \
       checkpointerSignaled = checkpointerSignaled || names == 0 || (s) == 0; \
       names = s; count = n; sendersSignaled = 7; effective = false; since = 0 }
#define KEY(v, q) \
  :: d_step { leads && ((v) & diverged & ~voters) == 0 && READABLE(v, q) && ALLOWED(v, q) && \
       COVERS(v, q, names, count) && KEEPS_COMMITS(v, q) -> voters = v; quorum = q }
#define STEPS(s, n) NAMES(s, n) KEY(s, SIZE(s) - (n))

#define STANDBY(i) \
  :: d_step { leads && !IN(diverged, i) && flushed[i] < wal -> flushed[i]++ } \
  :: d_step { IN(sendersSignaled, i) -> sendersSignaled = sendersSignaled & ~(1 << i); \
       candidates = (candidates & ~(1 << i)) | (names & (1 << i)); needs[i] = (IN(names, i) -> count : 1) } \
  :: d_step { WINS(i) -> assert(flushed[i] >= acknowledged) }

active proctype cluster() {
  d_step {
    flushed[0] = 1;
#if defined(NO_NAMES_ON_A_STANDBY)
    names = 0; count = 0; waits = false; candidates = 0
#elif defined(CARRIES_THE_OTHER_VOTERS)
    voters = FOLLOWERS; quorum = 1
#endif
  }
  /* The voters are carried over with the former leader, if commits are known to wait already. */
  if
  :: skip
#ifdef CARRIES_VOTERS_BEFORE_THE_RELOAD
  :: d_step { waits = false; checkpointerSignaled = true; leads = true; voters = 7; quorum = 2 }
#else
  :: d_step { IGNORANT == 0 -> voters = 7; quorum = 2 }
#endif
  fi;
end:
  do
  :: leads = true
  :: d_step { leads -> diverged = 0 }
  :: d_step { wal < W -> wal++ }
  :: d_step { acknowledged < wal && (!waits || RELEASES(0, wal) || RELEASES(1, wal) || RELEASES(2, wal)) ->
       acknowledged = wal; assert(leads) }
  :: d_step { checkpointerSignaled -> checkpointerSignaled = false; waits = (names != 0) }
  :: d_step { !effective && RELOADED -> effective = true; since = wal }
  STEPS(0, 0) STEPS(1, 1) STEPS(2, 1) STEPS(4, 1)
  STEPS(3, 1) STEPS(3, 2) STEPS(5, 1) STEPS(5, 2) STEPS(6, 1) STEPS(6, 2)
  STEPS(7, 1) STEPS(7, 2) STEPS(7, 3)
  KEY(1, 1) KEY(2, 1) KEY(4, 1) KEY(3, 2) KEY(5, 2) KEY(6, 2) KEY(7, 3)
#ifdef strict
  :: d_step { voters != 0 -> listed = true }
  :: d_step { listed -> assert(WINS(0) || WINS(1) || WINS(2)) }
#endif
  STANDBY(0) STANDBY(1) STANDBY(2)
  od
}

/* Elections with synchronous replication while the store loses the key sync or is restored from a snapshot;
 * see ClusterRecord and CommitProof. Properties: the winner has every acknowledged commit, and if all nodes
 * answer, one of them can win.
 *
 * One case is excluded, since it cannot be told from an ordinary failover: the store was restored, and no
 * node that answers has seen a later state. At most one primary runs; the lease is not modeled.
 * Each macro that is tested below plants a mistake; see ./check.
 */
#define NONE 3
#define COMMITS 2
#define WRITES 4
#define IN(set, i) ((i) != NONE && (((set) >> (i)) & 1))
#define SIZE(set) (((set) & 1) + (((set) >> 1) & 1))
#define HAS_ALL(i) ((acknowledged & ~wal[i]) == 0)

/* ---- the servers; a WAL is a set of commits */
byte primary = 0, commits, acknowledged;
byte wal[4], timeline[4];

/* ---- the key sync with the store's epoch, its snapshot, and each node's record of it */
typedef Keys { byte epoch; byte revision; byte leader; byte standby; byte claim }
Keys store, snapshot, record[3];
byte revision = 1, writes, faults;
bool stale;

#define COPY(to, from) to.epoch = from.epoch; to.revision = from.revision; to.leader = from.leader; \
  to.standby = from.standby; to.claim = from.claim
#ifdef NO_EPOCH
#define NEWER(a, b) (a.revision > b.revision)
#else
#define NEWER(a, b) (a.epoch > b.epoch || (a.epoch == b.epoch && a.revision > b.revision))
#endif
#define LOST (store.leader == NONE)
#define BEHIND(known) (LOST || NEWER(known, store))
#define WRITE(l, s) revision++; writes++; store.revision = revision; store.leader = l; store.standby = s
#define MAX(a, b) ((a) > (b) -> (a) : (b))

#ifdef COMPARES_POSITIONS_ONLY
#define COVERS(c, w) (SIZE(wal[c]) >= SIZE(wal[w]))
#else
#define COVERS(c, w) (timeline[c] > timeline[w] || \
  (timeline[c] == timeline[w] && SIZE(wal[c]) >= SIZE(wal[w])))
#endif
#define FOLLOWS(c, w, heard) (IN(heard, w) && COVERS(c, w))

/* ---- of one election; cleared afterwards, to keep the number of states small */
Keys known, blank;
byte i, newest;
byte doubt, wins, some;

/* The newest record among the nodes that answer. */
inline gather(c, heard) {
  COPY(known, record[c]);
  newest = store.claim;
  for (i : 0 .. 2) {
    if
    :: IN(heard, i) ->
       newest = MAX(newest, MAX(record[i].claim, timeline[i]));
       if :: NEWER(record[i], known) -> COPY(known, record[i]) :: else fi
    :: else
    fi
  }
}

inline judge(c, heard) {
  gather(c, heard);
  doubt = BEHIND(known);
  if
#ifdef TRUSTS_A_RESTORED_KEY
  :: doubt && LOST ->
#else
  :: doubt ->
#endif
#if defined(HEARS_ONLY_THE_LISTED_NODES)
     wins = IN(heard, known.leader) && (known.standby == NONE || IN(heard, known.standby));
#elif defined(DOES_NOT_HEAR_THE_LAST_LEADER)
     wins = (heard | (1 << known.leader)) == 7;
#else
     wins = (heard) == 7;
#endif
     wins = wins && (!IN(heard, known.leader) || COVERS(c, known.leader))
  :: else ->
     wins = c == store.leader || c == store.standby || FOLLOWS(c, store.leader, heard) ||
       FOLLOWS(c, store.standby, heard)
  fi
}

#define CLEAR COPY(known, blank); i = 0; newest = 0; doubt = 0; wins = 0; some = 0
#define ELECT(c, heard) WIN(c, heard, true) WIN(c, heard, false)

/* The winner claims a timeline, and may fail before it has begun it. */
#define WIN(c, heard, begins) \
  :: d_step { primary == NONE && writes < WRITES -> judge(c, heard); \
       if \
       :: wins && (doubt || !stale) -> assert(HAS_ALL(c)); \
          store.epoch = (doubt -> MAX(store.epoch, known.epoch) + 1 : store.epoch); stale = false; \
          WRITE(c, NONE); store.claim = newest + 1; COPY(record[c], store); \
          if :: begins -> timeline[c] = store.claim; primary = c :: else fi \
       :: else \
       fi; CLEAR }

#define NODE(n, a, b) \
  :: d_step { !BEHIND(record[n]) -> COPY(record[n], store) } \
  :: d_step { primary != NONE -> wal[n] = wal[primary]; timeline[n] = timeline[primary] } \
  :: d_step { primary == NONE && timeline[n] == timeline[a] && SIZE(wal[a]) > SIZE(wal[n]) -> wal[n] = wal[a] } \
  :: d_step { primary != NONE && primary != n && writes < WRITES && !BEHIND(record[primary]) && \
       timeline[n] == timeline[primary] && HAS_ALL(n) -> WRITE(primary, n); COPY(record[primary], store) } \
  ELECT(n, 1 << n) ELECT(n, (1 << n) | (1 << a)) ELECT(n, (1 << n) | (1 << b)) ELECT(n, 7)

active proctype cluster() {
  d_step {
    store.revision = 1; store.standby = 1;
    COPY(snapshot, store); COPY(record[0], store); COPY(record[1], store); COPY(record[2], store)
  }
end:
  do
  :: d_step { primary != NONE && commits < COMMITS -> wal[primary] = wal[primary] | (1 << commits); commits++ }
  :: d_step { primary != NONE ->
       acknowledged = acknowledged |
         (record[primary].standby == NONE -> wal[primary] : wal[primary] & wal[record[primary].standby]) }
  :: d_step { primary != NONE && writes < WRITES ->
       store.epoch = (BEHIND(record[primary]) -> MAX(store.epoch, record[primary].epoch) + 1 : store.epoch);
       store.claim = MAX(store.claim, record[primary].claim);
       stale = false; WRITE(primary, NONE); COPY(record[primary], store) }
  :: primary = NONE
  :: d_step { faults < 1 -> faults++; store.leader = NONE; store.standby = NONE; store.revision = 0 }
  :: d_step { faults < 1 -> faults++; stale = writes > 0; COPY(store, snapshot); revision = snapshot.revision }
  :: d_step { primary == NONE -> judge(0, 7); some = wins; judge(1, 7); some = some || wins; judge(2, 7);
       assert(some || wins); CLEAR }
  NODE(0, 1, 2) NODE(1, 2, 0) NODE(2, 0, 1)
  od
}

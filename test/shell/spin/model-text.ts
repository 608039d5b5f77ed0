// The part of the Promela model that is the same for every script: the state, and all events except steps.

/** The start of a model, after the definitions of N and SET. */
export const preamble = `
#define BIT(i) (1 << (i))
#define HAS(s, i) (((s) >> (i)) & 1)
#define NONE N
#define FAULT (faults < MAX_FAULTS)
#define MAY_JOIN(j, l, g) (HAS(finds[j], l) && HAS(hears[j], l) && COUNT(hears[j] & (g)) >= quorum[j])
#define GATE(p, s) (point == p && group == s && up == due)

bit lost_write, split_brain, shared_id;

/* what each server makes of the others: follows from renewed */
SET knows[N], finds[N], hears[N];
byte quorum[N];
bit unread = true;

/* of an election or a cut while it happens, otherwise 0 */
SET voters, voted, chosen;
byte i, l;
`;

const transitions = `
inline end_process(who) { due = due & ~(who); up = up & ~(who) }
inline begin_process(who) { due = due | (who); stopped = stopped & ~(who); up = up | (who) }

/* what was in flight has arrived; nothing arrives without a leader */
inline pass_gate() { holders = (group -> group : holders); point++ }

inline settle() {
  group = group & up;
  if
  :: leader != NONE && HAS(up, leader) && COUNT(group & ACKS(leader)) >= quorum[leader]
  :: else -> leader = NONE; group = 0
  fi
}

inline judge() {
  if
  :: CLASH -> shared_id = true; assert(!shared_id); false
  :: else
  fi
}

/* one of s, which is not empty, into l */
inline choose_one(s) {
  do
  :: HAS(s, l) -> break
  :: ((s) >> l) > 1 -> l++
  od
}

/* any subset of s, into chosen */
inline choose(s) {
  do
  :: i < N && HAS(s, i) -> chosen = chosen | BIT(i); i++
  :: i < N -> i++
  :: i == N -> i = 0; break
  od
}
`;

/** The complete model for this number of servers. `stepOptions` are the steps of the script. */
export function modelText(servers: number, stepOptions: string): string {
  const places = Array.from({ length: servers }, (_, place) => place);
  const options = (option: (j: number) => string): string =>
    places.map((j) => `    :: ${option(j)}`).join('\n');
  const union = (term: (j: number) => string): string => places.map((j) => ` | ${term(j)}`).join('');
  return `${transitions}
/* the voters that the vote for l reaches, after one turn for each server */
#define REACHED(j) (HAS(voters, j) && (hears[j] & voted) && ADOPTS(j, l) -> BIT(j) : 0)
inline spread() {
  voted = BIT(l);
  do
  :: i < N -> voted = voted${union((j) => `REACHED(${j})`)}; i++
  :: else -> i = 0; break
  od
}

/* the voters that follow l: a new group, in chosen */
#define FOLLOWER(j) (HAS(voters, j) && HAS(finds[j], l) && COUNT(hears[j] & voters) + 1 >= quorum[j] -> BIT(j) : 0)
inline follow() { chosen = BIT(l)${union((j) => `FOLLOWER(${j})`)} }

/* a follower can miss the votes of those that do not know its id */
#define KNOWING(j) (0${union((k) => `(HAS(knows[${k}], j) << ${k})`)})
inline stay_outside() {
  do
  :: i < N && i != l && HAS(chosen, i) && COUNT(hears[i] & voters & KNOWING(i)) + 1 < quorum[i] -> chosen = chosen & ~BIT(i); i++
  :: i < N -> i++
  :: i == N -> i = 0; break
  od
}

#define VOTED (voted == voters && COUNT(hears[l] & voters) + 1 >= quorum[l])
#define BLANK_LEADS_BLANK (!HAS(blank, l) || (voters & ~blank) == 0)
#define MAY_ENTER(j) (HAS(up & ~group & ~chosen, j) && MAY_JOIN(j, l, chosen) && (!HAS(blank, l) || HAS(blank, j)))
#define MAY_MISS_A_WRITE (COUNT(holders & COUNTED & ~(voters & ~blank)) >= LAST_QUORUM)

inline take_over() {
  group = chosen;
  holders = chosen;
  leader = l;
  list_to = HAS(renewed, l);
  blank = blank & ~chosen
}

/* l never serves: more servers can join it, and a blank one keeps its data */
#define ENTERING(j) (MAY_ENTER(j) -> BIT(j) : 0)
inline false_start() {
  do
  :: i < N -> chosen = chosen${union((j) => `ENTERING(${j})`)}; i++
  :: else -> i = 0; break
  od;
  if
${options((j) => `HAS(chosen & blank, ${j}) -> blank = blank & ~BIT(${j})`)}
    :: else
  fi
}

/* an election among voters; no effect if it fails */
inline elect() {
  if
${options((j) => `HAS(voters, ${j}) -> l = ${j}; d_step { spread(); follow() }`)}
    :: voters == 0
  fi;
  if
  :: voters != 0 && VOTED && BLANK_LEADS_BLANK ->
    stay_outside();
    do
    :: COUNT(chosen & ELECTORS(l)) >= quorum[l] ->
      if
      :: MAY_MISS_A_WRITE && leader == NONE -> lost_write = true; assert(!lost_write); false
      :: MAY_MISS_A_WRITE && leader != NONE -> split_brain = true; assert(!split_brain); false
      :: else ->
        if
        :: take_over()
        :: FALSE_STARTS && !HAS(blank, l) && (up & blank) -> false_start()
        fi;
        break
      fi
${options((j) => `COUNT(chosen & ELECTORS(l)) < quorum[l] && MAY_ENTER(${j}) -> chosen = chosen | BIT(${j}); voters = voters | BIT(${j})`)}
    :: else -> break
    od
  :: else
  fi
}

init {
  atomic {
    d_step { read_lists(); settle() };
    judge()
  };
  do

  :: atomic {
    if
${stepOptions}

    /* join */
${options((j) => `leader != NONE && HAS(up & ~group, ${j}) && MAY_JOIN(${j}, leader, group) -> group = group | BIT(${j}); holders = holders | BIT(${j}); blank = blank & ~BIT(${j})`)}

    /* restart */
    :: (due & ~up) -> choose_one(due & ~up); up = up | BIT(l)

    /* crash */
    :: FAULT && up -> choose_one(up); faults++; up = up & ~BIT(l)

    /* revive */
    :: FAULT && (stopped & ~up) -> choose_one(stopped & ~up); faults++; up = up | BIT(l)

    /* dissolve */
    :: FAULT && leader != NONE -> faults++; leader = NONE

    /* cut */
    :: FAULT && leader != NONE ->
      choose(group & ~BIT(leader));
      if
      :: chosen != 0 && COUNT(group & ~chosen & ACKS(leader)) >= quorum[leader] -> faults++; group = group & ~chosen
      :: else
      fi

    /* elect */
    :: (up & ~group) -> choose(up & ~group); voters = chosen; elect()
    fi;
    voters = 0;
    d_step {
      voted = 0; chosen = 0; l = 0;
      if :: unread -> read_lists() :: else fi;
      settle()
    };
    judge()
  }
  od
}
`;
}

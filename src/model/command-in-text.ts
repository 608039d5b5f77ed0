// Finds the commands of Succession in texts for people, such as "First start it: succession apply --restart zk1."

const names =
  'apply|approve|agents|audit|backups|backup|completion|explain|help|history|init|lab|plan|rehearse|restore|resume|rollback|recover|runs|show|status|tree|verify|watch';

/** A word of a shell. The punctuation at its end belongs to the sentence. */
const word = /(?:'[^'\n]*'|\\'|[\w@%+=/]|[.,:-](?=[\w@%+=/.-]))+/.source;

/** The name of a run, a file, or the path of a znode. */
const argument = `${/\d{8}-\d{6}-\w+|FILE|RUN/.source}|(?<=(?:restore|tree|history) )(?='?/|PATH)${word}`;

/**
 * A command, up to its last option and the value of that. Not after a folder. The first group is the name of the command. A word of
 * the sentence right after an option would count as its value, so such a command needs backticks.
 */
export const commandInText: RegExp = new RegExp(
  `(?<![\\w/.-])succession (${names})\\b(?: (?:${argument}))?(?: --[a-z-]+(?: (?!-)${word})?)*`,
  'g',
);

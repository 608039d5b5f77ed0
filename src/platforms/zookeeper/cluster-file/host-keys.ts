// Schemas of the keys that describe the hosts of a plain ensemble.

import * as z from 'zod';
import { canonicalHost } from '../../../clients/zookeeper/server-lines.js';
import { portSchema, isLine, lineRule } from '../../../cluster-file/server-keys.js';
import { withPlainBlanks } from '../../../model/saved-text.js';
import { addressSchema } from '../../../cluster-file/cluster-keys.js';

/** An address of a plain ensemble. */
export const address = addressSchema('ip-or-host-name');

const template = z
  .string()
  .min(1)
  .refine(
    (text) => !/\{(?!(?:directory|address)\})\w+\}/.test(text),
    'can hold {directory} and {address}, and nothing else in braces',
  );
const absolute = template
  .refine((text) => /^(?:\/|\{directory\}\/?)/.test(text), 'must be an absolute path')
  .refine(isLine, lineRule);

/** To a shell, `systemctl start` with a no-break space is one word. */
const command = template.overwrite((text) => withPlainBlanks(text, 'unquoted'));

/** `prevents`: another server list, other settings, or work that needs a host with the server's own ports. */
const limitSchema = z
  .strictObject({
    prevents: z.array(z.enum(['server-list', 'settings', 'own-host'])).readonly(),
    reason: z.string(),
    remedy: z.string(),
  })
  .readonly();

/** Shell commands. `{directory}` and `{address}` are replaced by one shell word each. */
export const commandsSchema = z
  .strictObject({
    /** Returns when the server's process runs. */
    start: command,
    /** Returns when the server's process has ended. Succeeds when it does not run. */
    stop: command,
    /** Prints the process id. Exit status 1: the server does not run. Any other status: unknown. */
    running: command,
    enable: command,
    disable: command,
    /** Exit status 0: the server starts after a reboot. 1: it does not. */
    enabled: command,
    /**
     * Exit status 0: the host has the service. Otherwise it prints what is missing, `|`, and how to install
     * it.
     */
    ready: command.optional(),
    /** No service manager starts the server, so `enable` does not make a new member start after a reboot. */
    isByHand: z.literal(true).optional(),
    /** Why `start` and `stop` are not known, and what helps. The server can be observed, but not changed. */
    unknown: z.strictObject({ reason: z.string(), remedy: z.string() }).readonly().optional(),
    /** What a run can't do with this server, although it can stop and start it. */
    limits: z.array(limitSchema).readonly().optional(),
  })
  .readonly();

const containerSchema = z
  .strictObject({
    program: z.enum(['docker', 'podman']),
    name: z.string().regex(/^[\w.-]+$/, 'must be the name of a container'),
    /** `PATH IN THE CONTAINER=PATH ON THE HOST`, if a service creates the container at each start. */
    mounts: z.array(z.string().refine(isLine, lineRule)).readonly().optional(),
  })
  .readonly();

export const pathsKeys = z.strictObject({
  /** The file `zoo.cfg`. */
  configuration: absolute,
  dataDirectory: absolute,
  dataLogDirectory: absolute.optional(),
  /** The folder in which the server starts: a relative `dynamicConfigFile` begins there. */
  workingDirectory: absolute.optional(),
  /** The container of the server. The paths are those in the container. */
  container: containerSchema.optional(),
});
export const pathsSchema = pathsKeys.readonly();

/** An item of `hosts`. */
export const hostKeys = z.strictObject({
  address,
  /** The address to connect to, also in `zoo.cfg`, if it is another one. Labs use it. */
  standIn: address.optional(),
  /** The value of `{directory}` in templates. */
  directory: z.string().regex(/^\/./, 'must be an absolute path, and not /').refine(isLine, lineRule),
  /** Instead of those of the cluster. */
  paths: pathsSchema.optional(),
  commands: commandsSchema.optional(),
  clientPort: portSchema.optional(),
  quorumPort: portSchema.optional(),
  electionPort: portSchema.optional(),
  /** Further addresses for the server line of a new member, where those of the others have several. */
  otherAddresses: z.array(address).readonly().optional(),
  /** In the file of a run: the member whose new machine this is. */
  takesOver: address.optional(),
  /** Its other names on the server lines of members. */
  aliases: z.array(z.string().min(1).transform(canonicalHost)).readonly().optional(),
});
/** A machine that is, was or can become a member. */
export type ClusterHost = Readonly<z.infer<typeof hostKeys>>;

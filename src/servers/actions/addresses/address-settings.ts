// How clients learn the addresses of the members: the key `dns` of DC/OS, and the key `clients` of a plain ensemble.

import * as z from 'zod';

const names = z.array(z.string().min(1)).readonly();

export const addressSettingsSchema = z
  .strictObject({
    /** The name server to ask. Absent: that of this machine. */
    server: z.string().optional(),
    /** Names that must resolve to all members. */
    names: names.default([]),
    /** Names that must resolve to some of the members. */
    partial: names.optional(),
    /** A shell command on this machine that changes the names, or the settings of the clients. */
    hook: z.string().min(1).optional(),
  })
  .refine(
    ({ names: whole, partial = [] }) => !partial.some((name) => whole.includes(name)),
    'has the same name in `names` and in `partial`',
  );

export type AddressSettings = z.infer<typeof addressSettingsSchema>;

/** The names of `names` and of `partial`. */
export function allNames({ names: whole, partial = [] }: AddressSettings): readonly string[] {
  return [...whole, ...partial];
}

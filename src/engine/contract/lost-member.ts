// A member or observer that the operator gives up in the middle of a run.

import type * as z from 'zod';
import type { lostMemberSchema } from './lost-member-schemas.js';

export type LostMember = Readonly<z.infer<typeof lostMemberSchema>>;

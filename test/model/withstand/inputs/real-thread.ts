import { parsers } from './parsers/all.js';
import { serve } from './worker.js';

serve(parsers);

/// Parts of a circle's page that may come after the rest.
export { mendPart } from './mend.js';
export { words } from './more.js';
export { report } from './report.js';
export { targetsPart } from './targets.js';
export { weekPart } from './week.js';

/// English texts. The keys match those of zh.js.
import { many } from '../texts/en.js';

/** @type {typeof import('./zh.js').default} */
export default {
  changes: (added, changed, unchanged) => `${added} new, ${changed} changed, ${unchanged} unchanged`,
  imported: 'Imported',
  creating: (done, count) => `Creating invitation links: ${done} of ${count}`,
  download: count => `Download ${many(count, 'invitation link', 'invitation links')}`,
  linksMean: day => `Each link works once, until ${day}. Anyone who has it can log in, so send each only to its owner.`,
  inviteKnown: count => `Also create links for the ${count} already registered, ending their earlier links`,
  haveLogin: count => `No link was created for the ${count} who can already log in.`,
  tryAgain: 'Create the remaining links',
  link: 'Invitation link',
  validUntil: 'Valid until',
};

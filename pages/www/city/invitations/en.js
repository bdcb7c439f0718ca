/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  inviteByLink: 'Invite by link',
  invitation: 'Invitation',
  link: 'Link',
  linkMeans:
    'Send this link to one person. It works once and is shown only now. It replaces any unused link for the same role.',
  validUntil: time => `Valid until ${time}.`,
  done: 'Done',
  openInvitations: 'Open invitations',
  invited: role => `Invited: ${role}`,
  revoke: 'Revoke',
  revoked: 'The link no longer works',
  addPerson: 'Add person',
  staffElsewhere: 'To add a courier, or the staff of a store, facility or crew, open that record.',
  way: 'How',
  next: 'Continue',
};

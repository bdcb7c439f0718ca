/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  none: 'No pickup points yet. At a pickup point, a neighbour collects an estate’s orders and hands out the bags. You can open one group buy at many points at once.',
  add: 'Add a pickup point',
  edit: 'Edit',
  positionHint: 'The position is public, so choose the estate’s gate and not the organiser’s door.',
  name: 'Public name',
  nameHint: 'Such as the estate’s name, without a flat number.',
  share: 'Organiser’s share (%)',
  shareHint: 'Of the goods that are handed over. You pay it yourself. A change applies to new group buys.',
  directions: 'Where to collect (optional)',
  directionsHint: 'Only buyers whose order goes ahead see this. The organiser can enter it too.',
  shareOf: percent => `Share ${percent}%`,
  noOrganiser: 'No organiser',
  invitedUntil: day => `Invitation open until ${day}`,
  invite: 'Invite an organiser',
  replace: 'Invite a new organiser',
  newLink: 'New invitation link',
  sendLink: 'Send this link to the organiser only. It works once. The resident who accepts it becomes the organiser.',
  remove: 'Remove the organiser',
  removeMeans:
    'The organiser loses access at once, and their directions are removed. Open group buys go on, and you hand out their bags.',
  withdraw: 'Withdraw the invitation',
  withdrawMeans: 'The link stops working.',
  retire: 'Retire the point',
  retireMeans:
    'No more group buys can be opened here, and the organiser is removed. The report stays. This cannot be undone.',
  retired: 'Retired',
};

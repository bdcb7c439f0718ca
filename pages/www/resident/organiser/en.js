/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'My pickup points',
  none: 'You do not organise a pickup point',
  noneWhy: 'A store invites its organisers with a link.',
  share: percent => `Your share: ${percent}%`,
  shareLink: 'Share link',
  linkTitle: name => `Group buys at ${name}`,
  linkMeans: 'This link always opens the next group buy, so you can pin it in your chat.',
  orders: count => `${count} ${count === 1 ? 'order' : 'orders'}`,
  noRounds: 'The store has no group buy at this point now.',
  roundGone:
    'You can no longer see these bags. They are shown to the current organiser, until three days after the handover.',
  directions: 'Where to collect',
  directionsHint: 'Such as your building and flat. Only the store and neighbours whose order goes ahead see this.',
  noDirections: 'Not set. Neighbours see only the name of the point.',
  change: 'Change',
  leave: 'Stop organising',
  leaveMeans:
    'You can no longer enter orders or see the bags, and your directions are removed. Open group buys go on, so tell the store first. Your report stays.',
  former: 'You no longer organise this point',
  invitation: 'Invitation to organise',
  invitationMeans:
    'As the organiser, you share the link to the group buys, enter orders for neighbours, and hand out the bags. The store pays your share itself.',
  yourName: 'Your name',
  yourNameHint: 'Only the store sees it.',
  accept: 'Become the organiser',
};

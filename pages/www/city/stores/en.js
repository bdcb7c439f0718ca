/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  newStore: 'This store is waiting for confirmation',
  changedStore: 'A change is waiting for confirmation',
  wasRefused: 'You refused this store',
  reviewMeans: 'Check the address, and each licence against the original or the official register.',
  proposedPlace: (address, lat, lng) => `Proposed address: ${address} (${lat}, ${lng})`,
  anotherCompany: 'For another company, choose New owner. Otherwise correct the name and the number one at a time.',
  confirm: 'Confirm',
  confirmed: 'Confirmed',
  refuse: 'Refuse',
  refused: 'Refused',
  reason: 'Reason',
  reasonMeans: 'The store will see it',
  cloud: 'Maker’s cloud',
  cloudMeans:
    'The maker’s cloud reports the stock and dispenses the orders. The machine gets orders only while the cloud is online.',
  online: 'Online',
  neverOnline: 'Not connected yet',
  offlineSince: time => `Offline since ${time}`,
  createCredentials: 'Create credentials',
  credentialsMean: 'The credentials work for this machine only. To revoke them, choose Remove under Logins.',
  credentials: 'Credentials for the maker',
  shownOnce: 'Send these to the maker now. The secret is shown only once.',
  copied: 'I have copied them',

  trusted: 'Trusted chain',
  notTrusted: 'Each store needs confirmation',
  trustMeans:
    'The stores of a trusted chain need no confirmation one by one, including those that are waiting now. Their licences still do.',
  trust: 'Trust this chain',
  distrust: 'Stop trusting this chain',

  title: 'Licences and age limits',
  intro:
    'A store needs the licence for an item in one of these categories. Alcohol and tobacco also need an age check, even where they need no licence. Changes apply to all items at once.',
  syntax:
    'Write one category per line. Case, accents and a plural s do not matter. A * at the start or end stands for more words: *wine matches "Red wine" but not "Wine glasses".',
  whichLicences: 'Which licences exist in your city?',
  licenceFor: kind => `${kind} licence`,
  ageRestricted: 'Age limit only',
  ageRestrictedMeans: 'These need an age check but no licence, such as knives or lottery tickets',
  exceptions: 'Exceptions',
  exceptionsMean: 'These are not restricted although a line above matches them',
  badLine: (list, line) => `${list}: "${line}" needs a word, at most 62 characters, and * only at its start or end.`,
};

/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  outcome: 'Outcome',

  crewsPhoto: 'The crew’s photo',
  outcomes: {
    collected: 'All collected',
    partly: 'Partly collected',
    refused: 'Nothing collected',
    no_access: 'No access',
  },
  weight: 'Weight (kg)',
  collectedOf: (name, booked) => `${name}: number collected, of ${booked}`,
  ifNothing: 'If nothing was collected, why not?',
  itemsRefused: 'The crew refused the items',
  extra: 'Extra item that was not booked',
  noExtra: 'None',
  extraCount: 'Number of extra items',
  conditions: { working: 'working', broken: 'broken' },
  cash: 'Cash received',
  cashHint: 'Leave it empty if it was the amount due at the door.',
  reason: 'Reason',
  reasonHint: 'It is stored permanently. Leave out personal data.',
  correct: 'Correct',
  correctReport: 'Correct the report',
  correctMeans:
    'Enter what really happened. The first report stays in the record. A resident gets back what they paid too much, and is never charged more.',
  corrected: 'Report corrected',
  isWeightRight: weight => `Is ${weight} right?`,
  likelyWeight: (least, most) => `Between ${least} and ${most} kg is likely here.`,
  changeWeight: 'Change the weight',
  weightIsRight: 'Yes, it is right',
  offRoad: 'Take off the road',
  offRoadMeans:
    'For a breakdown or an accident. The shift ends now and its stops go to other crews. The load stays in the vehicle.',
  isOffRoad: reason => `Off the road: ${reason}`,
  resume: 'Resume shift',
  finished: 'Finished stops',
  noneFinished: 'No stop is finished yet.',
  plant: 'Unloads at',
  estimated: weight => `about ${weight}`,
  slip: 'Entered by mistake',
};

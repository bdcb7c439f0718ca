/// Stuck recycling: alarms, held weigh-ins, the crews' problems, and bins and pickups that no crew takes.
import { requestWithRetry } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { formatMoney } from '../../shared/i18n.js';
import { queueImport } from '../../shared/lazy.js';
import { fetchAll } from '../../shared/lists.js';
import { polled, cachedResource } from '../../shared/polling.js';
import { viewLink } from '../../shared/url-state.js';
import { materials } from '../lists.js';
import { texts } from '../texts.js';
import { collectionDay, issueItem, materialName, replan } from './bins.js';
import { decide, nameIfLoaded, pollSeconds } from './item.js';

/** @typedef {import('./item.js').StuckItem} StuckItem */

/**
 * The fire emergency number by country. Other countries use 112.
 * @type {Record<string, string>}
 */
const FIRE_NUMBERS = {
  CN: '119',
  JP: '119',
  KR: '119',
  TW: '119',
  US: '911',
  CA: '911',
  MX: '911',
  BR: '193',
  AU: '000',
  NZ: '111',
  HK: '999',
  SG: '995',
};
const FIRE_NUMBER = FIRE_NUMBERS[city.country] ?? '112';

const alarms = polled(() => fetchAll('/v1/alarms?open=true'), pollSeconds(5, 15));
const weighIns = polled(() => fetchAll('/v1/weigh-ins?state=held'), pollSeconds(20));

/** @param {string} id */
const pointName = id => nameIfLoaded(cachedResource(`/v1/recycling-points/${id}`));

/**
 * @param {import('../../types.js').Alarm} alarm
 * @returns {StuckItem}
 */
const alarmItem = alarm => ({
  key: alarm.alarmId,
  pointId: alarm.pointId,
  group: 'recycling',
  urgency: alarm.kind === 'fire' ? 0 : 3,
  since: alarm.raisedAt,
  title: texts.alarms[alarm.kind],
  details: () => ({
    more: materialName(alarm),
    where: pointName(alarm.pointId),
    actions: [
      ...(alarm.kind === 'fire'
        ? [{ name: texts.callFireBrigade(FIRE_NUMBER), icon: 'call', href: `tel:${FIRE_NUMBER}` }]
        : []),
      ...(alarm.kind === 'stuck'
        ? [
            {
              name: texts.trustSensor,
              run: () => requestWithRetry('POST', `/v1/bins/${alarm.binId}/trust-sensor`).then(alarms().reload),
              done: texts.sensorTrusted,
            },
          ]
        : []),
      { name: texts.seePoint, icon: 'pin', href: viewLink({ view: 'places', of: `point:${alarm.pointId}` }, {}) },
    ],
  }),
});

/**
 * @param {import('../../types.js').WeighIn} weighIn
 * @returns {StuckItem}
 */
const weighInItem = weighIn => ({
  key: weighIn.weighInId,
  group: 'recycling',
  urgency: 5,
  since: weighIn.weighedAt,
  title: texts.weighInHeld,
  details: () => ({
    more: `${texts.weighed(texts.things[weighIn.material], weighIn.weightGrams / 1000, formatMoney(weighIn.credited))}${texts.comma}${weighIn.reasons.map(each => texts.holdReasons[each]).join(texts.comma)}`,
    where: pointName(weighIn.pointId),
    actions: [
      {
        name: texts.release,
        run: () => decide(({ decideWeighIn }) => decideWeighIn(weighIn, true, weighIns().reload)),
      },
      {
        name: texts.refuse,
        run: () => decide(({ decideWeighIn }) => decideWeighIn(weighIn, false, weighIns().reload)),
      },
    ],
  }),
});

/**
 * @param {import('../../types.js').CollectionDay['unplannedPickups'][number]} pickup
 * @returns {StuckItem}
 */
const pickupItem = ({ pickupId, why, raisedAt }) => ({
  key: pickupId,
  group: 'recycling',
  urgency: 3,
  since: raisedAt,
  title: texts.pickupUnplanned,
  details: () => ({
    more: texts.unplanned[why],
    actions: [
      { name: texts.planAgain, icon: 'truck', run: replan, done: texts.plannedAgain },
      { name: texts.openPickup, href: viewLink({ view: 'pickups', id: pickupId }, {}) },
    ],
  }),
});

/** @typedef {import('../../types.js').CollectionDay} Day */

/** @param {string} code */
function nameOfMaterial(code) {
  const material = materials().value?.find(each => each.code === code);
  return material && materialName(material);
}

/**
 * @param {NonNullable<Day['problems']>[number]} report
 * @returns {StuckItem}
 */
const problemItem = report => ({
  key: report.stopId,
  pointId: report.pointId,
  group: 'recycling',
  urgency: report.problem === 'hazardous' ? 2 : 5,
  since: report.reportedAt,
  title: texts.binProblems[report.problem],
  details: () => ({
    more: report.reason,
    where: pointName(report.pointId),
    who: report.materialCode && nameOfMaterial(report.materialCode),
    actions: [
      {
        name: texts.seeReport,
        icon: 'camera',
        run: () =>
          queueImport(() => import('../collections/problem.js')).then(({ showProblem }) => showProblem(report)),
      },
      { name: texts.seePoint, icon: 'pin', href: viewLink({ view: 'points', id: report.pointId }, {}) },
    ],
  }),
});

/**
 * @param {NonNullable<Day['crewsOffRoad']>[number]} crew
 * @returns {StuckItem}
 */
const offRoadItem = crew => ({
  key: `off road ${crew.crewId}`,
  group: 'recycling',
  urgency: crew.loadedGrams ? 2 : 5,
  since: crew.since,
  title: texts.crewOffRoad,
  details: () => ({
    more: [crew.reason, crew.loadedGrams && texts.onBoard(Math.ceil(crew.loadedGrams / 1000))]
      .filter(Boolean)
      .join(' · '),
    where: nameIfLoaded(crew),
    actions: [
      {
        name: texts.openCrew,
        icon: 'truck',
        href: viewLink({ view: 'recycling', section: 'crews', id: crew.crewId }, {}),
      },
    ],
  }),
});

function dayItems() {
  const source = collectionDay();
  const day = source.value;
  const value = day && [
    ...day.materials.flatMap(material => material.issues.map(issue => issueItem(material, issue))),
    ...day.unplannedPickups.map(pickupItem),
    ...(day.problems ?? []).map(problemItem),
    ...(day.crewsOffRoad ?? []).map(offRoadItem),
  ];
  return { ...source, value };
}

/** @type {import('./item.js').Source[]} */
export const SOURCES = [
  { name: texts.sources.alarms, source: alarms, toItem: alarmItem },
  { name: texts.sources.weighIns, source: weighIns, toItem: weighInItem },
  { name: texts.sources.jobs, source: dayItems, toItem: item => item },
];

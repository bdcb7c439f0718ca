/// Why a recycling point is on no crew's route.
import { now } from '../../shared/api.js';
import { isOpen } from '../../shared/point-hours.js';
import { timeText } from '../figures.js';
import { jobs } from '../stuck/recycling.js';
import { texts as cityTexts } from '../texts.js';
import { texts } from './texts.js';

/**
 * @param {import('../../types.js').RecyclingPoint} point
 * @param {boolean} isFull
 * @returns {string} empty while the jobs load
 */
export function noVisitReason({ pointId, hours }, isFull) {
  /** @type {import('../../types.js').CollectionJob[] | null} */
  const open = jobs().value;
  if (!open) return '';
  const job = open.find(each => each.pointId === pointId);
  if (!job) return isFull ? texts.visitedLately : texts.notDue;
  if (job.notBefore && Date.parse(job.notBefore) > now()) return texts.retryAt(timeText(job.notBefore));
  if (!job.unplanned) return texts.beingPlanned;
  // To the planner, a closed point is one that it cannot reach in time.
  const lacksTime = job.unplanned === 'out_of_reach' || job.unplanned === 'no_time_left';
  if (lacksTime && !isOpen(hours, now())) return texts.pointClosed;
  return job.unplanned === 'skills_missing' ? texts.noCrewForMaterial : cityTexts.unplanned[job.unplanned];
}

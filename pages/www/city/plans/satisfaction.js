/// A survey's result in words.
import { rulebook } from '../../shared/rules.js';
import { texts } from './texts.js';

/** @param {NonNullable<import('../../types.js').Circle['satisfaction']>} satisfaction */
export const satisfactionText = ({ answers, satisfiedPercent, from, to }) =>
  satisfiedPercent === undefined || answers < (rulebook().value?.rules.surveys.answersAtLeast ?? 0)
    ? texts.tooFew(answers, satisfiedPercent)
    : texts.satisfied(satisfiedPercent, answers, from ?? 0, to ?? 100);

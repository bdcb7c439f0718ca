/// The booking API and the hours editor name an opening's fields differently.

/** @typedef {import('../types.js').Facility['hours']['weekly']} Weekly */

/** @param {{from: string, to: string}} opening */
export const toEditorOpening = ({ from, to }) => ({ opens: from, closes: to });

/** @param {{opens: string, closes: string}} opening */
export const toApiOpening = ({ opens, closes }) => ({ from: opens, to: closes });

/** @param {Weekly} weekly */
export const toEditorWeek = (weekly = []) => weekly.map(each => ({ day: each.day, ...toEditorOpening(each) }));

/** @param {import('../shared/hours.js').Hours['weekly']} weekly */
export const toApiWeek = weekly => weekly.map(each => ({ day: each.day, ...toApiOpening(each) }));

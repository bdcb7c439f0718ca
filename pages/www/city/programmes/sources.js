/// What the sections of a programme read.
import { all } from '../../shared/api.js';
import { fresh, freshBy } from '../../shared/fresh.js';
import { nameOf } from '../../shared/names.js';
import { stores } from '../known.js';

/** @type {() => import('../../shared/fresh.js').Fresh<import('../../types.js').Programme[]>} */
export const programmes = fresh(() => all('/v1/programmes'), 60);

/** @type {(programmeId: string) => import('../../shared/fresh.js').Fresh<import('../../types.js').ProgrammeMember[]>} */
export const membersOf = freshBy(id => all(`/v1/programmes/${id}/members`), 300);

/** An office is an organisation of the kind `platform`. @type {() => import('../../shared/fresh.js').Fresh<{id: string, name: string, retiredAt?: string}[]>} */
export const offices = fresh(async () => (await all('/v1/organisations')).filter(each => each.kind === 'platform'), 60);

/** @param {string} id */
export const officeName = id => offices().value?.find(each => each.id === id)?.name ?? '…';

/** @param {string} id */
export const storeName = id => nameOf(stores().value?.find(each => each.id === id) ?? { name: '…' });

/// The devices of each recycling point, for the sections on devices and on sensor networks.
import { all, ask, insist, send } from '../../shared/api.js';
import { freshBy } from '../../shared/fresh.js';

/** @typedef {import('../../types.js').RecyclingDevice} Device */

/** @type {(pointId: string) => import('../../shared/fresh.js').Fresh<Device[]>} */
export const devicesOf = freshBy(async pointId => (await ask('GET', `/v1/recycling-points/${pointId}/devices`)).items, 30);

/** Disables the device's OAuth clients, so that its old secret gets no more tokens. @param {Device} device */
export async function disableClients({ deviceId }) {
  const memberships = await all(`/v1/memberships?party=device:${deviceId}`);
  for (const { subjectId } of memberships.filter(each => each.subjectKind === 'client')) {
    const response = await send('GET', `/v1/clients/${subjectId}`);
    const { name, disabled } = await response.json();
    if (!disabled) await insist('PUT', `/v1/clients/${subjectId}`, { name, disabled: true }, { match: response.headers.get('ETag') ?? '' });
  }
}

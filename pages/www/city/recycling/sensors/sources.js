/// Sensor networks. An open network is read often, because its operator is waiting for the first message.
import { ask } from '../../../shared/api.js';
import { fresh, freshBy } from '../../../shared/fresh.js';

/** @typedef {import('../../../types.js').SensorNetwork} Network */

/** @type {() => import('../../../shared/fresh.js').Fresh<Network[]>} */
export const networks = fresh(async () => (await ask('GET', '/v1/sensor-networks')).items, 30);

/** @type {(networkId: string) => import('../../../shared/fresh.js').Fresh<Network>} */
export const networkOf = freshBy(networkId => ask('GET', `/v1/sensor-networks/${networkId}`), 5);

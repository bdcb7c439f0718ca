/// The names of parties. The ledgers store only IDs, so names come from the services that register the parties.
import { ApiError, requestJson } from '../../shared/api.js';
import { fetchAll } from '../../shared/lists.js';
import { addressOf, nameOf as localName } from '../../shared/names.js';
import { redraw } from '../../shared/render.js';
import { nameOf, shortId } from '../../shared/statement/parts.js';
import { viewer } from './ledgers.js';
import { texts } from './texts.js';

/**
 * The API path of each kind of party. Residents' names are not shown.
 * @type {Record<string, string>}
 */
const REGISTERS = {
  store: '/v1/stores',
  courier: '/v1/couriers',
  fleet: '/v1/organisations',
  payroll: '/v1/organisations',
  platform: '/v1/organisations',
  facility: '/v1/facilities',
  crew: '/v1/crews',
};
const RETRY_MS = 5000;
/** Beyond this many pages of a register, names are read one by one. */
const MAX_PAGES = 25;

/** @type {Map<string, string>} by the record's path */
const names = new Map();
/** @type {Map<string, Promise<void>>} by path */
const requests = new Map();

/**
 * Sends a request once. One that the API refuses stays without a result, and one that fails can be sent again.
 * @param {string} path
 * @param {() => Promise<void>} read
 */
function once(path, read) {
  const request =
    requests.get(path) ??
    read().then(redraw, failure => {
      if (failure instanceof ApiError && failure.status < 500) return;
      setTimeout(() => requests.delete(path), RETRY_MS);
      throw failure;
    });
  requests.set(path, request);
  return request;
}

/**
 * Reads the whole register first, so that a long list of parties needs few requests. Parties that share a name get
 * their branch number, their address or the end of their phone number after it.
 * @param {string} register
 * @param {string} path
 */
async function load(register, path) {
  if (!viewer.fleet || register === REGISTERS.courier)
    await once(register, async () => {
      // The list of crews has no pages.
      const records =
        register === REGISTERS.crew ? (await requestJson('GET', register)).items : await fetchAll(register, MAX_PAGES);
      /** @type {Map<string, number>} */
      const counts = new Map();
      for (const record of records) counts.set(localName(record), (counts.get(localName(record)) ?? 0) + 1);
      for (const record of records) {
        const id = record.id ?? record.courierId ?? record.facilityId ?? record.crewId;
        const name = localName(record);
        const detail = record.reference || addressOf(record) || record.phone?.slice(-4) || shortId(id);
        names.set(`${register}/${id}`, counts.get(name) === 1 ? name : `${name} (${detail})`);
      }
    });
  if (!names.has(path)) await once(path, async () => void names.set(path, localName(await requestJson('GET', path))));
}

/**
 * @param {string} account a party, or a fleet's courier as `fleet:ID/courier:ID`
 */
function locate(account) {
  const [kind = '', id] = account.slice(account.indexOf('/') + 1).split(':');
  const register = id && REGISTERS[kind];
  const path = `${register}/${id}`;
  const kindName = nameOf(texts.parties, kind);
  return {
    name: () => names.get(path) || (id ? `${kindName} ${shortId(id)}` : kindName),
    loading: register && !names.has(path) ? load(register, path) : undefined,
  };
}

/**
 * Returns a party's name, or its kind and the end of its ID until the name has loaded.
 * @param {string} party
 */
export function partyName(party) {
  const { name, loading } = locate(party);
  loading?.catch(() => {});
  return name();
}

/**
 * Waits for a party's name. It fails if the register is unavailable, so that no file lacks a name unnoticed.
 * @param {string} party
 */
export async function findName(party) {
  const { name, loading } = locate(party);
  await loading;
  return name();
}

/// The resident's home or current position, for sorting by distance.
import { redraw } from '../../shared/render.js';
import { saveStored, loadStored } from '../offline.js';

/** @typedef {{lat: number, lng: number}} Point WGS 84 */

export const userPlace = {
  /** @type {Point | null} */
  point: null,
  address: '',
  /** Whether geolocation failed or was denied. */
  isUnavailable: false,
};

/** Reads the home from the URL, or else from storage. */
export function loadHome() {
  const query = new URLSearchParams(location.search);
  const lat = Number(query.get('lat'));
  const lng = Number(query.get('lng'));
  if (lat && lng) saveStored('home', { point: { lat, lng }, address: query.get('address') ?? '' });
  const home = loadStored('home');
  userPlace.point = home?.point ?? null;
  userPlace.address = home?.address ?? '';
}

/** @param {{point: Point, address: string, detail?: string}} home */
export function setHome({ point, address, detail }) {
  saveStored('home', { point, address, detail });
  Object.assign(userPlace, { point, address });
}

/** @returns {Promise<void>} */
export const locate = () =>
  new Promise(done => {
    const finish = (/** @type {Point | null} */ point) => {
      userPlace.point = point ?? userPlace.point;
      userPlace.isUnavailable = !point;
      redraw();
      done();
    };
    if (!navigator.geolocation) finish(null);
    else
      navigator.geolocation.getCurrentPosition(
        ({ coords }) => finish({ lat: coords.latitude, lng: coords.longitude }),
        () => finish(null),
        { maximumAge: 60_000, timeout: 8000 },
      );
  });

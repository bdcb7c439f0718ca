import assert from 'node:assert/strict';
import { test } from 'node:test';
import { visit } from './visit.js';

test('lets no outlier decide the view', async () => {
  const load = visit({ city: { centre: { lat: 41.15, lng: -8.61 } } });
  const { withoutOutliers } = await load('shared/place/outliers.js');
  const near = count => Array.from({ length: count }, (_, n) => ({ lat: 41.15 + n / 1000, lng: -8.61 }));
  const zero = { lat: 0, lng: 0 };
  const nextTown = { lat: 41.3, lng: -8.61 };
  const city = { south: 41.1, west: -8.7, north: 41.2, east: -8.5 };
  const kept = (all, bounds) => {
    const points = withoutOutliers(all, bounds);
    return `${points.length} from ${points[0].lat}`;
  };

  assert.equal(kept([zero, ...near(1)]), '1 from 41.15');
  assert.equal(kept([zero, ...near(2)]), '2 from 41.15');
  assert.equal(kept([nextTown, ...near(20)]), '20 from 41.15');
  assert.equal(kept([nextTown, ...near(1)], city), '1 from 41.15');
  assert.equal(kept([nextTown, ...near(1)]), '2 from 41.3');
  assert.equal(kept([zero], city), '1 from 0');
});

test('finds a route along streets from the tiles around a trip', async () => {
  const streets = [
    { kind: 'street', name: 'Detour', line: [41_150_000, -8_610_000, 2000, 0, 0, 2000, -2000, 0] },
    { kind: 'motorway', name: 'Shortcut', line: [41_150_000, -8_610_000, 0, 2000] },
    { kind: 'path', name: 'Yard', line: [41_149_900, -8_610_000, 0, 10] },
  ];
  const requested = [];
  const load = visit({
    fetch: async path => {
      requested.push(path);
      return Response.json(path.startsWith('/map/tiles/') ? { scale: 1_000_000, streets } : { version: '1' });
    },
  });
  await load('shared/i18n.js');
  const { routeAlongStreets } = await load('shared/map/street-route.js');

  const route = await routeAlongStreets({ lat: 41.1499, lng: -8.61 }, { lat: 41.1499, lng: -8.608 });

  assert.deepEqual([...new Set(route.map(({ lat }) => lat))], [41.1499, 41.15, 41.152]);
  const tiles = requested.filter(path => path.startsWith('/map/tiles/15/'));
  assert.ok(tiles.length >= 1 && tiles.length <= 9, tiles.join());
});

/// Nearby: the places around the resident, and at `#/circle` what is within a 15-minute walk. It needs no login.
import { lazyView } from '../../shared/lazy.js';
import { openPage, routeParts } from '../shared/frame.js';
import { texts } from './texts.js';

/** @returns {import('../shared/frame.js').View} */
const loadingView = () => ({ title: texts.nearby, back: '/resident/', content: '' });

const places = lazyView(() => import('./places.js'), loadingView);
const coverage = lazyView(() => import('./coverage/coverage.js'), loadingView);

openPage(
  () =>
    routeParts()[0] === 'circle' ? coverage(module => module.coverageView()) : places(module => module.placesView()),
  undefined,
  { guests: true },
);

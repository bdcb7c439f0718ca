/// The store's rounds, newest first.
import { pageOf } from '../../shared/lists.js';
import { pagedBy } from '../../shared/statement/paged.js';
import { storeState } from '../store-state.js';

const lists = pagedBy((/** @type {import('../../types.js').Round} */ round) => round.roundId);

export const roundList = () => lists(pageOf(`/v1/rounds?storeId=${storeState.id}`, 100));

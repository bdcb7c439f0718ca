/// Follows an import while it runs, also after a lost connection or a reload of the page.
import { ApiError, UnavailableError, requestJson, sleep } from '../api.js';
import { UserError, commonTexts } from '../i18n.js';
import { html, redraw, showToast } from '../render.js';
import { wake } from '../wake.js';
import { texts } from './texts.js';

/** @typedef {{state: string, done: number, total: number, summary?: object}} JobState */

const POLL_MS = 1000;
const MAX_SENDS = 3;
const STORAGE_KEY = 'import';

export class Job {
  /**
   * @param {string} service the service that imports the list
   * @param {string} key the request's idempotency key
   * @param {string} fileName
   */
  constructor(service, key, fileName) {
    this.request = { service, key, fileName };
    /** @type {JobState} its state is `absent` if the service has no such job, and `unknown` without a connection */
    this.found = { state: 'unknown', done: 0, total: 0 };
    this.isFollowed = true;
    this.isSaving = false;
    this.isOffline = false;
  }

  async poll() {
    await sleep(POLL_MS);
    if (!this.isFollowed) return;
    const { service, key } = this.request;
    this.found = await requestJson('GET', `/v1/services/${service}/import-jobs/${key}`).catch(failure => ({
      ...this.found,
      state: failure instanceof ApiError ? 'absent' : 'unknown',
    }));
    this.isOffline = this.found.state === 'unknown';
    redraw();
  }

  /** @param {() => void} [onPoll] */
  async waitForEnd(onPoll) {
    do {
      await this.poll();
      onPoll?.();
    } while (this.isFollowed && ['running', 'unknown'].includes(this.found.state));
  }

  /**
   * Sends the file. If the response is lost, it waits for the job, and sends a file that has not arrived again.
   * @template Result
   * @param {() => Promise<Result>} send
   * @returns {Promise<Result | null>} null if the response was lost, and the job has finished
   */
  async run(send) {
    for (let sends = 1; ; sends++) {
      let isWaiting = true;
      (async () => {
        while (isWaiting && this.isFollowed) await this.poll();
      })();
      try {
        return await send().finally(() => (isWaiting = false));
      } catch (failure) {
        if (!(failure instanceof UnavailableError)) throw failure;
        await this.waitForEnd();
        if (this.found.state === 'finished') return null;
        if (this.found.state === 'stopped') throw new UserError(texts.stopped(this.request.fileName));
        if (sends === MAX_SENDS || !this.isFollowed) throw failure;
      }
    }
  }

  /**
   * Like `run`, for an import that the page finds again after a reload.
   * @template Result
   * @param {() => Promise<Result>} send
   */
  runRemembered(send) {
    this.isSaving = true;
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(this.request));
    return this.run(send).finally(() => sessionStorage.removeItem(STORAGE_KEY));
  }

  text() {
    const { done, total } = this.found;
    const activity = (this.isSaving ? texts.importing : texts.reading)(this.request.fileName);
    if (this.isOffline) return commonTexts.lineLost;
    return done ? texts.progress(activity, done, total) : activity;
  }

  view() {
    const { done, total } = this.found;
    return html`<p role="status">${this.text()}</p>
      ${total ? html`<progress class="import-progress" aria-hidden="true" max=${total} value=${done}></progress>` : ''}`;
  }
}

/** @param {Job['request']} request */
async function resume({ service, key, fileName }) {
  const job = new Job(service, key, fileName);
  job.isSaving = true;
  await job.waitForEnd(() => showToast(job.text()));
  wake();
  showToast((job.found.state === 'finished' ? texts.finished : texts.stopped)(fileName));
  if (sessionStorage.getItem(STORAGE_KEY)?.includes(key)) sessionStorage.removeItem(STORAGE_KEY);
}

const interrupted = sessionStorage.getItem(STORAGE_KEY);
if (interrupted) void resume(JSON.parse(interrupted));

/// The link to the manual. The gateway's `help-targets.txt` names the section for each screen.
import { commonTexts, language } from './i18n.js';
import { html, icon } from './render.js';

/**
 * Opens a new tab, so that the app keeps running. WeChat has no tabs.
 * @param {object} [options]
 * @param {string} [options.view] the screen within this page. Default: the first segment of the URL's fragment
 * @param {boolean} [options.isInBar] a phone's bar has room only for the icon
 */
export const helpLink = ({ view = location.hash.split('/')[1] ?? '', isInBar = true } = {}) =>
  html`<a
    class="button plain"
    href="/docs/help?${new URLSearchParams({ screen: location.pathname + view, language })}"
    target=${/MicroMessenger/i.test(navigator.userAgent) ? '_self' : '_blank'}
    aria-label=${commonTexts.help}
    >${icon('question')}<span class=${isInBar ? 'wideonly' : ''}>${commonTexts.help}</span></a
  >`;

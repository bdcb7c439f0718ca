// Shows the city's web pages, passes the native pages' results to them, and shares them.
const city = require('./city.js');
const { decoded, sharedPathOf, urlOf } = require('./links.js');
const { takeReply } = require('./requests.js');
const { textsIn } = require('./texts.js');

/**
 * Registers a page with a web view.
 * @param {string} start the path that it opens without a parameter
 */
function defineWebPage(start) {
  Component({
    data: { src: '', hasFailed: false, texts: {}, shown: { page: '', title: '' } },
    methods: {
      /** @param {{path?: string, q?: string}} query `q` is the URL in a scanned QR code */
      onLoad({ path, q }) {
        this.setData({ src: urlOf(decoded(path || q || start)), texts: textsIn(wx.getAppBaseInfo().language) });
      },

      // The URL is the only way to send something to a web view. Its fragment reaches no server or log.
      // A changed fragment is assumed to reload the page with its session storage, or to add a history entry.
      // Tencent confirms neither, so login and payment are tested both ways.
      onShow() {
        const reply = takeReply();
        if (reply)
          this.setData({
            src: `${urlOf(reply.page)}#mini-program=${encodeURIComponent(JSON.stringify(reply.result))}`,
          });
      },

      /**
       * WeChat delivers the web pages' messages when the user shares.
       * @param {WechatMiniprogram.WebviewMessage} event
       */
      rememberTitle({ detail }) {
        this.setData({ shown: detail.data[detail.data.length - 1] || this.data.shown });
      },

      /**
       * @param {WechatMiniprogram.Page.IShareAppMessageOption} options
       * @returns {WechatMiniprogram.Page.ICustomShareContent}
       */
      onShareAppMessage({ webViewUrl = '' }) {
        const path = sharedPathOf(webViewUrl);
        const { page, title } = this.data.shown;
        return {
          title: page === path ? title : city.name,
          path: `/pages/web/web?path=${encodeURIComponent(path)}`,
          // Without a logo, WeChat shows a screenshot, which may have the resident's address.
          imageUrl: city.logo || undefined,
        };
      },

      showFailure() {
        this.setData({ hasFailed: true });
      },

      retry() {
        this.setData({ hasFailed: false, src: urlOf(this.data.src) });
      },
    },
  });
}

module.exports = { defineWebPage };

/// Asks the user of an old browser to update it. ES5; `browser-check.js` loads it. The notice replaces a page that
/// cannot run, and stands above one that may only look wrong.
(function () {
  /** @type {Record<string, {tooOld: string, old: string, update: string, close: string}>} */
  var messages = {
    zh: {
      tooOld: '浏览器版本太旧，无法打开一刻。',
      old: '浏览器版本较旧，部分页面可能显示不正常。',
      update: '请升级系统或浏览器：需要 iOS 15.4、Chrome 105、Firefox 121 或更新的版本。',
      close: '知道了',
    },
    en: {
      tooOld: 'This browser is too old for Yike. ',
      old: 'Some screens may look wrong in this browser. ',
      update: 'Please update it: you need iOS 15.4, Chrome 105, Firefox 121 or later.',
      close: 'Close',
    },
    pt: {
      tooOld: 'Este navegador é antigo demais para o Yike. ',
      old: 'Alguns ecrãs podem ficar mal neste navegador. ',
      update: 'Atualize-o: é preciso ter iOS 15.4, Chrome 105, Firefox 121 ou mais recente.',
      close: 'Fechar',
    },
  };
  var CLOSED = 'old browser notice closed';
  var chosen = /YIKE_LANG=(\w+)/.exec(document.cookie);
  var language = (chosen ? chosen[1] : navigator.language).slice(0, 2);
  var message = messages[language] || messages.en;
  var canRun = 'at' in [] && 'HTMLDialogElement' in self;
  if (canRun && localStorage.getItem(CLOSED)) return;

  var notice = document.createElement(canRun ? 'aside' : 'main');
  notice.lang = messages[language] ? language : 'en';
  notice.setAttribute('role', 'alert');
  notice.appendChild(document.createElement('span')).textContent =
    (canRun ? message.old : message.tooOld) + message.update;
  if (canRun) {
    notice.className = 'note hot';
    var close = notice.appendChild(document.createElement('button'));
    close.textContent = message.close;
    close.onclick = function () {
      notice.remove();
      localStorage.setItem(CLOSED, 'yes');
    };
  } else document.body.style.display = 'none';
  // The notice goes outside the body, so that a module cannot draw over it.
  document.documentElement.insertBefore(notice, document.body);
})();

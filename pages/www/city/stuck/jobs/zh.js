/// Chinese texts.
export default {
  jobInterrupted: (/** @type {string} */ job) => `服务器在执行后台任务时停止：${job}`,
  routePlanning: '规划路线',
  jobRetry: (/** @type {number} */ count, /** @type {string | undefined} */ time) =>
    `${count} 次 · ${time ? `${time} 再试` : '正在重试'}`,
  retryNow: '立即重试',
  retryRequested: '任务即将开始',
};

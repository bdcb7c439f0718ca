/// Chinese texts.
import { spaced } from '../../shared/spaced.js';

export default {
  title: '商品照片',
  choose: '批量选择图片',
  howToName: '请用商品的条码、货号或名称作为文件名。',
  oneByOne: '或者扫一件、拍一件',
  findItem: '要拍照的商品',
  photographOf: (/** @type {string} */ name) => spaced`给${name}拍照`,
  savedFor: (/** @type {string} */ name) => `已保存：${name}。`,
  without: (/** @type {number} */ count) => `${count} 种商品还没有照片。`,
  matched: (/** @type {number} */ count) => `${count} 张已匹配`,
  unused: (/** @type {number} */ count) => `${count} 张不会使用`,
  failed: (/** @type {number} */ count) => `${count} 张未能保存`,
  noMatch: '没有对应编码或名称的商品',
  namesLost:
    '这些图片没有带上原来的文件名，手机相册常会把文件名换成数字。请给文件命名后，通过“浏览”或“文件管理”重新选择，或改用电脑上传。',
  spare: '该商品已匹配另一张图片',
  more: (/** @type {number} */ count) => `展开其余 ${count} 张`,
  replace: (/** @type {number} */ count) => `替换 ${count} 种商品已有的照片`,
  upload: (/** @type {number} */ count) => `上传 ${count} 张`,
  progress: (/** @type {number} */ done, /** @type {number} */ total) => `已上传 ${done}/${total} 张，请不要关闭页面。`,
  stop: '停止',
  saved: (/** @type {number} */ count) => `已保存 ${count} 张`,
  dailyLimit: '今天上传的照片已达上限。明天再选择同一批图片，即可接着上传。',
};

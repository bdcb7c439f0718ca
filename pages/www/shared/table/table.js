/// The table of the staff's apps: views with counts, search, filters, sorting, totals and pages. Its state is in the
/// URL parameters `show`, `search`, `sort`, `page`, `after` and `open`, and in one parameter per filter. Importing this
/// module loads its stylesheet.
import { chooser } from '../forms.js';
import { commonTexts, errorMessage } from '../i18n.js';
import { pageQuery } from '../lists.js';
import { html, icon, live, nothing, repeat } from '../render.js';
import { sign } from '../signs.js';
import { loadStyles } from '../styles.js';
import { navigate, urlState, viewLink } from '../url-state.js';
import { texts } from './texts.js';

await loadStyles(new URL('table.css', import.meta.url));

/**
 * @template T
 * @typedef {{
 *   label: string,
 *   cell: (row: T) => unknown,
 *   name?: string,
 *   sortBy?: (row: T) => string | number,
 *   total?: (rows: T[]) => unknown,
 *   isNumber?: boolean,
 *   isLabelHidden?: boolean,
 * }} Column a column with `name` and `sortBy` can be sorted; `total` fills the last row and the rows of groups
 */
/**
 * @template T
 * @typedef {{name: string, label: string, test?: (row: T) => boolean, count?: number, isHot?: boolean}} View the first
 *   view is the default. Without `test`, the caller filters the rows and may give their `count`
 */
/**
 * @template T
 * @typedef {{
 *   name: string,
 *   label: string,
 *   options: readonly (readonly [string, string])[],
 *   test?: (row: T, value: string) => boolean,
 * }} Filter
 */
/** @typedef {{first: number, total?: number, previous?: string, next?: string}} Pager the links go to other pages */
/**
 * @template T
 * @typedef {{
 *   label: string,
 *   rows: T[] | null | undefined,
 *   key: (row: T) => string,
 *   columns: Column<T>[],
 *   source?: {error: unknown, reload: () => unknown},
 *   href?: (row: T) => string | undefined,
 *   rowClass?: (row: T) => string,
 *   title?: string,
 *   aside?: unknown,
 *   views?: View<T>[],
 *   search?: {label: string, text?: (row: T) => string},
 *   filters?: Filter<T>[],
 *   sort?: string,
 *   groups?: {of: (row: T) => string, label: (group: string) => string, order?: string[]},
 *   pager?: Pager,
 *   empty?: {icon: string, text: string, hint?: unknown},
 *   isPlain?: boolean,
 * }} Table `rows` is null while it loads. `sort` is a column's name, with a leading `-` for descending. With `pager`,
 *   `rows` is one page from the server, in its order. A plain table shows all its rows and ignores the URL
 */

export const PAGE_ROWS = 50;
/** An open group shows this many rows until it is expanded. */
const GROUP_ROWS = 3;
/** The first groups are open until the user chooses. */
const OPEN_GROUPS = 2;
const GHOST_ROWS = 4;

const collator = new Intl.Collator(commonTexts.language, { numeric: true });

/** @param {number} count */
export const formatCount = count => count.toLocaleString(commonTexts.language);

/** The content of a cell without a value. */
export const noValue = html`<span class="nil">–</span>`;

/**
 * A state: pine while it runs, persimmon (`hot`) if it is late or waits for the user, and grey (`off`) when it is over.
 * @param {string} text
 * @param {'' | 'hot' | 'off'} [tone]
 */
export const stateChip = (text, tone = '') => html`<span class="chip dot ${tone}">${text}</span>`;

/**
 * The last column of a table, with each row's buttons.
 * @template T
 * @param {(row: T) => unknown} buttons
 * @returns {Column<T>}
 */
export const actionsColumn = buttons => ({
  label: texts.actions,
  isLabelHidden: true,
  cell: row => html`<div class="row">${buttons(row)}</div>`,
});

/**
 * Figures in one card. Each should link to the rows behind it.
 * @param {{label: string, value?: unknown, note?: unknown, href?: string, isBanner?: boolean}[]} figures
 */
export const totalsCard = figures =>
  html`<div class="card totals">
    ${figures.map(
      ({ label, value, note, href, isBanner }) =>
        html`<a class=${isBanner ? 'banner' : ''} href=${href ?? nothing}
          ><span>${label}</span> <b>${value ?? '–'}</b> <small>${note}</small></a
        >`,
    )}
  </div>`;

/** @param {Record<string, string>} change */
const firstPageLink = change => viewLink({ ...change, page: '' });

/**
 * Applies the search and the filters.
 * @template T
 * @param {Table<T>} table
 * @param {Record<string, string>} state
 */
function matchingRows({ rows, search, filters = [] }, state) {
  const words = (state.search ?? '').toLowerCase().split(/\s+/).filter(Boolean);
  const textOf = words.length ? search?.text : undefined;
  return (rows ?? []).filter(
    row =>
      (!textOf || words.every(word => textOf(row).toLowerCase().includes(word))) &&
      filters.every(({ name, test }) => !test || !state[name] || test(row, state[name])),
  );
}

/**
 * @template T
 * @param {View<T>[]} views
 * @param {Record<string, string>} state
 */
const chosenView = (views, state) => views.find(view => view.name === (state.show ?? '')) ?? views[0];

/**
 * Returns the rows of all pages, filtered and sorted as the table shows them.
 * @template T
 * @param {Table<T>} table
 */
export function listedRows(table) {
  const state = table.isPlain ? {} : urlState();
  const rows = matchingRows(table, state).filter(chosenView(table.views ?? [], state)?.test ?? (() => true));
  const sort = state.sort ?? table.sort ?? '';
  const sortBy = table.columns.find(column => column.name === sort.replace(/^-/, ''))?.sortBy;
  if (!sortBy || table.pager) return rows;
  const direction = sort.startsWith('-') ? -1 : 1;
  return rows
    .map(row => ({ row, value: sortBy(row) }))
    .sort(
      ({ value: a }, { value: b }) =>
        direction * (typeof a === 'number' ? a - Number(b) : collator.compare(a, String(b))),
    )
    .map(({ row }) => row);
}

/**
 * A search field whose text is the URL parameter `search`.
 * @param {string} label
 */
const searchField = label =>
  html`<label class="find"
    >${icon('search')}<input
      type="search"
      maxlength="100"
      aria-label=${label}
      placeholder=${label}
      .value=${live(urlState().search ?? '')}
      @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
        navigate(firstPageLink({ search: event.target.value }), true)}
  /></label>`;

/** @param {Omit<Filter<unknown>, 'test'>} filter */
const filterSelect = ({ name, label, options }) =>
  chooser({
    label,
    isLabelHidden: true,
    options: [['', label], ...options],
    value: urlState()[name] ?? '',
    choose: value => navigate(firstPageLink({ [name]: value }), true),
  });

/**
 * @template T
 * @param {Table<T>} table
 * @param {Record<string, string>} state
 */
function tools(table, state) {
  const { title, aside, views = [], search, filters = [] } = table;
  if (!title && !views.length && !search && !filters.length) return nothing;
  const matching = views.length && table.rows && !table.pager ? matchingRows(table, state) : undefined;
  const viewTab = (/** @type {View<T>} */ view) => {
    const count = view.count ?? matching?.filter(view.test ?? (() => true)).length;
    return html`<a href=${firstPageLink({ show: view.name })} aria-current=${view === chosenView(views, state)}
      >${view.label}
      <i class=${view.isHot && count ? 'count-hot' : ''}>${count === undefined ? nothing : formatCount(count)}</i></a
    >`;
  };
  return html`<div class="tools">
    ${title ? html`<h2>${title}</h2>` : nothing}
    ${views.length ? html`<div class="segments">${views.map(viewTab)}</div>` : nothing}
    <div class="push">${search ? searchField(search.label) : nothing}${filters.map(filterSelect)}${aside}</div>
  </div>`;
}

/**
 * @template T
 * @param {Column<T>} column
 * @param {string} sort
 * @param {boolean} isFixed
 */
function heading({ name, label, sortBy, isNumber, isLabelHidden }, sort, isFixed) {
  const order = !name ? '' : sort === name ? 'ascending' : sort === `-${name}` ? 'descending' : '';
  const content = html`${label}${order ? sign('sort') : nothing}`;
  const isNextDescending = order ? order === 'ascending' : isNumber;
  return html`<th scope="col" class=${isNumber ? 'n' : ''} aria-sort=${order || nothing}>
    ${
      isLabelHidden
        ? html`<span class="sr">${label}</span>`
        : name && sortBy && !isFixed
          ? html`<a href=${firstPageLink({ sort: isNextDescending ? `-${name}` : name })}>${content}</a>`
          : content
    }
  </th>`;
}

/**
 * Follows the row's link, unless the user clicked another control or selected text.
 * @param {MouseEvent & {target: Element, currentTarget: Element}} event
 */
function openRow({ target, currentTarget }) {
  if (!target.closest('a, button, input, select, label') && !String(document.getSelection()))
    currentTarget.querySelector('a')?.click();
}

/**
 * @template T
 * @param {Table<T>} table
 * @param {T[]} rows
 */
const bodyRows = ({ key, columns, href, rowClass, groups }, rows) =>
  repeat(rows, key, row => {
    const link = href?.(row);
    return html`<tr
      class="${link ? 'linked' : ''} ${groups ? 'inner' : ''} ${rowClass?.(row) ?? ''}"
      @click=${link ? openRow : null}
    >
      ${columns.map(({ cell, isNumber }, at) => {
        const content = link && !at ? html`<a href=${link}>${cell(row)}</a>` : cell(row);
        return html`<td class=${isNumber ? 'n' : ''}>${content}</td>`;
      })}
    </tr>`;
  });

/**
 * @template T
 * @param {Column<T>[]} columns
 * @param {T[]} rows
 */
const totalCells = (columns, rows) =>
  columns.map(({ total, isNumber }) => html`<td class=${isNumber ? 'n' : ''}>${total?.(rows)}</td>`);

/**
 * Renders one section per group. The URL parameter `open` lists the open groups, with `*` after an expanded one.
 * @template T
 * @param {Table<T>} table
 * @param {NonNullable<Table<T>['groups']>} groups
 * @param {T[]} rows
 * @param {Record<string, string>} state
 */
function groupedBodies(table, { of, label, order = [] }, rows, state) {
  const present = new Set(rows.map(of));
  const names = [...new Set([...order, ...present])].filter(name => present.has(name));
  const open = state.open?.split('.') ?? (state.search ? names : names.slice(0, OPEN_GROUPS));
  return names.map(name => {
    const members = rows.filter(row => of(row) === name);
    const others = open.filter(each => each !== name && each !== `${name}*`);
    const isOpen = others.length < open.length;
    const isWhole = open.includes(`${name}*`) || members.length <= GROUP_ROWS + 1;
    const linkWith = (/** @type {string[]} */ ...more) => viewLink({ open: [...others, ...more].join('.') || '-' });
    return html`<tbody>
      <tr class="group linked" @click=${openRow}>
        <th scope="rowgroup">
          <a href=${isOpen ? linkWith() : linkWith(name)} aria-expanded=${isOpen}
            >${icon('down')}${label(name)} <small>${formatCount(members.length)}</small></a
          >
        </th>
        ${totalCells(table.columns.slice(1), members)}
      </tr>
      ${isOpen ? bodyRows(table, isWhole ? members : members.slice(0, GROUP_ROWS)) : nothing}
      ${
        isOpen && !isWhole
          ? html`<tr class="inner">
              <td colspan=${table.columns.length}>
                <a class="more" href=${linkWith(`${name}*`)}>${texts.showMore(members.length - GROUP_ROWS)}</a>
              </td>
            </tr>`
          : nothing
      }
    </tbody>`;
  });
}

/**
 * @param {number} count
 * @param {Record<string, string>} state
 * @returns {Pager}
 */
function localPager(count, state) {
  const last = Math.max(1, Math.ceil(count / PAGE_ROWS));
  const page = Math.min(last, Math.max(1, parseInt(state.page ?? '', 10) || 1));
  return {
    first: (page - 1) * PAGE_ROWS,
    total: count,
    previous: page > 1 ? viewLink({ page: page - 1 }) : undefined,
    next: page < last ? viewLink({ page: page + 1 }) : undefined,
  };
}

/**
 * The link to the page before each cursor that was seen. After a reload, Previous leads to the first page.
 * @type {Map<string, string>}
 */
const previousLinks = new Map();

/** A change of the table's filters removes `page`, and with it the cursor. */
const cursor = () => (urlState().page && urlState().after) || '';

/** The current page's part of an API query, for a table that the server pages. */
export const cursorQuery = () => pageQuery(PAGE_ROWS, cursor());

/**
 * @param {{nextCursor?: string} | null} response
 * @param {number} [total]
 * @returns {Pager}
 */
export function cursorPager(response, total) {
  const page = cursor() ? Number(urlState().page) || 2 : 1;
  const next = response?.nextCursor;
  if (next) previousLinks.set(`${page + 1} ${next}`, viewLink({}));
  return {
    first: (page - 1) * PAGE_ROWS,
    total,
    previous: page > 1 ? (previousLinks.get(`${page} ${cursor()}`) ?? viewLink({ page: '', after: '' })) : undefined,
    next: next && viewLink({ page: page + 1, after: next }),
  };
}

/**
 * @param {Pager} pager
 * @param {number} count the rows on this page
 */
function pagerRow({ first, total, previous, next }, count) {
  const range = `${formatCount(first + Math.min(1, count))}–${formatCount(first + count)}`;
  /** @type {(link: string | undefined, label: string, iconName: string) => unknown} */
  const turn = (link, label, iconName) =>
    html`<button
      class="square"
      aria-label=${label}
      ?disabled=${!link}
      @click=${() => {
        navigate(link ?? '');
        scrollTo(0, 0);
      }}
    >
      ${icon(iconName)}
    </button>`;
  return html`<div class="pager row">
    <small class="grow">${total === undefined ? range : texts.rangeOf(range, formatCount(total))}</small>
    ${previous || next ? [turn(previous, texts.previous, 'back'), turn(next, texts.next, 'go')] : nothing}
  </div>`;
}

/**
 * @template T
 * @param {Table<T>} table
 * @param {Record<string, string>} state
 */
function emptyNote({ empty, filters = [] }, state) {
  const isFiltered = ['search', 'show', ...filters.map(filter => filter.name)].some(name => state[name]);
  const note = empty && !isFiltered ? empty : { icon: 'search', text: texts.nothingFound, hint: '' };
  return html`<div class="stack empty">
    ${icon(note.icon)}
    <p><b>${note.text}</b></p>
    ${note.hint ? html`<p class="soft">${note.hint}</p>` : nothing}
  </div>`;
}

/**
 * @template T
 * @param {Table<T>} table
 */
export function dataTable(table) {
  const { label, columns, source, groups, isPlain = false } = table;
  const state = isPlain ? {} : urlState();
  const listed = listedRows(table);
  const pager = table.pager ?? (isPlain || groups ? undefined : localPager(listed.length, state));
  const shown = pager && !table.pager ? listed.slice(pager.first, pager.first + PAGE_ROWS) : listed;
  const content = () =>
    html`<div class="scroll" tabindex="0">
      <table aria-label=${table.title ? nothing : label}>
        <thead>
          <tr>
            ${columns.map(column => heading(column, state.sort ?? table.sort ?? '', isPlain))}
          </tr>
        </thead>
        ${
          groups
            ? groupedBodies(table, groups, shown, state)
            : html`<tbody>
                ${bodyRows(table, shown)}
              </tbody>`
        }
        ${
          columns.some(column => column.total)
            ? html`<tfoot>
                <tr>
                  ${totalCells(columns, listed)}
                </tr>
              </tfoot>`
            : nothing
        }
      </table>
    </div>`;
  const ghosts = () =>
    html`<div class="ghosts" role="status" aria-label=${commonTexts.loading}>
      ${Array.from({ length: GHOST_ROWS }, () => html`<p class="ghost"></p>`)}
    </div>`;
  return html`<section class="card grid" aria-label=${table.title ?? nothing}>
    ${tools(table, state)}
    ${
      source?.error
        ? html`<p class="note hot" role="alert">
            ${icon('warn')}<span>${errorMessage(source.error)}</span
            ><button @click=${() => source.reload()}>${commonTexts.again}</button>
          </p>`
        : nothing
    }
    ${shown.length ? content() : table.rows ? emptyNote(table, state) : source?.error ? nothing : ghosts()}
    ${pager && (shown.length || pager.previous) ? pagerRow(pager, shown.length) : nothing}
  </section>`;
}

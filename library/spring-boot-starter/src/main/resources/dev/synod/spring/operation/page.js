'use strict';
const endpoint = location.pathname.replace(/\/page\/?$/, '');
const $ = id => document.getElementById(id);
const REFRESH_MILLIS = 3000;
const TIMEOUT_MILLIS = 20000;
let user = '';
let searched = '';
let loadError = '';
// The fields of a signal that was rejected, so that the operator need not type them again.
let draft = null;

// The label, the explanation and, if it differs from the key, the name in the request.
const ACTIONS = {
  retry: ['Retry', s => `Runs the step “${s.step}” again now, with the same idempotency key. Fix the cause of the failure first.`],
  skip: ['Skip step', s => `Marks the step “${s.step}” as completed and resumes the saga. Use this after you have performed the step manually.`],
  cancel: ['Compensate', () => 'Compensates all steps that have run, which ends the saga.'],
  force: ['Terminate', () => 'Ends the saga without running any further step or compensation. Use this after you have completed the remaining work manually.'],
  done: ['Mark as done', () => 'Records that the request took effect. Retries are told that it was already processed, and it does not run again.'],
  free: ['Allow retry', () => 'Releases the idempotency key, so that the next retry runs the request. Use this only after you have verified that the request had no effect, such as a payment, and will have none.'],
  retryTask: ['Retry', () => 'Runs the task again now, with the same idempotency key and a new set of attempts. Fix the cause of the failure first.', 'retry'],
  retryNow: ['Retry now', () => 'Runs the task without waiting for its backoff, with the same idempotency key and a new set of attempts.', 'retry'],
  pause: ['Pause', () => 'No instance claims tasks of this queue until it is resumed. Running tasks finish, and new tasks can still be added. '
    + 'Instances of earlier Synod releases ignore a pause, and continue to run its tasks.'],
  resume: ['Resume', q => `The workers continue with the backlog. The queue was paused by ${q.pause.reason}`],
  cancelTask: ['Cancel task', t => 'The task will never run again. Earlier attempts may have had an effect.'
    + (t.blocksKey || t.isFailing && t.orderingKey ? ' The later tasks of its key will run without it.' : '')
    + (t.queue.startsWith('saga/') ? ' This task is a start, signal or timer, which its saga will not receive.' : ''), 'cancel'],
  payload: ['Show payload', () => 'The payload may contain personal data, so this access is logged.'],
  retryAll: ['Retry all', () => 'Runs the oldest 1,000 dead letters of this queue again, including those that are not shown here. Fix the cause of the failures first.', 'retry-all'],
  signal: ['Send signal', s => `Sends the signal “${s.signal}” with these values, as if the application had sent it.`],
};

function element(name, text, ...children) {
  const made = document.createElement(name);
  if (text !== null) made.textContent = text;
  made.append(...children);
  return made;
}

function table(heads, rows) {
  const head = element('tr', null, ...heads.map(each => element('th', each)));
  return element('table', null, element('thead', null, head),
    element('tbody', null, ...rows.map(cells => element('tr', null,
      ...cells.map(cell => cell instanceof Node ? cell : element('td', cell))))));
}

function buttons(entry, actions) {
  const cell = element('td', null, ...actions.map(action => {
    const button = element('button', ACTIONS[action][0]);
    button.dataset.focus = action + entry.key;
    button.setAttribute('aria-label', `${ACTIONS[action][0]}: ${name(entry)}`);
    button.onclick = () => ask(entry, action);
    return button;
  }));
  cell.className = 'actions';
  return cell;
}

function section(id, title, note, content) {
  const made = element('section', null, element('h2', title));
  made.id = id;
  made.tabIndex = -1;
  if (note) { const text = element('div', note); text.className = 'quiet'; made.append(text); }
  if (content) made.append(content);
  return made;
}

function name(entry) {
  if (entry.key.startsWith('task:')) return entry.key.slice('task:'.length).replace(':', ' ');
  if (entry.idempotencyKey) return `${entry.operation}, key ${entry.idempotencyKey}`;
  return entry.key.replace(/^saga\//, '').replace('/', ' ');
}

function instant(text, otherwise) {
  const cell = element('td', text ? text.replace(/(\.\d+)?Z$/, '').replace('T', ' ') : otherwise);
  cell.className = 'whole';
  return cell;
}

function request(each) {
  const started = instant(each.started, 'not recorded');
  const isHidden = each.operation && !each.idempotencyKey;
  const who = each.user && each.tenant && each.user !== each.tenant
    ? `${each.user} (${each.tenant})` : each.user || each.tenant;
  return [each.operation || 'not recorded',
    each.idempotencyKey || 'record ' + each.key,
    who || (isHidden ? 'operators only' : each.operation ? 'none' : 'not recorded'),
    started, each.reason, buttons(each, ['done', 'free'])];
}

function saga(each, actions) {
  return [name(each), (each.isCompensating ? 'compensating ' : '') + each.step,
    each.reason + (each.decisions.length ? ' — earlier actions: ' + each.decisions.join('; ') : ''),
    buttons(each, actions)];
}

const time = seconds => seconds < 120 ? seconds.toFixed(0) + '\u00a0s'
  : seconds < 7200 ? (seconds / 60).toFixed(0) + '\u00a0min'
  : seconds < 172800 ? (seconds / 3600).toFixed(0) + '\u00a0h' : (seconds / 86400).toFixed(0) + '\u00a0d';

const count = number => number.toLocaleString('en-US');

function waitingSagas(waiting) {
  return section('waiting', 'Waiting sagas', waiting.isComplete ? ''
    : `Showing the first ${count(waiting.sagas.length)}. Use “synod saga list --waiting” for all.`,
    table(['Saga', 'Step', 'Waits for', 'Deadline (UTC)', ''], waiting.sagas.map(each =>
      [name(each), each.step, each.problem || (each.signal ? 'signal ' + each.signal : 'timer'),
        instant(each.deadline, 'not recorded'),
        buttons(each, [...each.signal ? ['signal'] : [], ...each.canBeUndone ? ['cancel'] : []])])));
}

function strandedSagas(groups) {
  return section('stranded', 'Stranded sagas', 'An instance cannot continue these sagas, even after a signal or a timeout. '
    + 'Unless a deployment is in progress, deploy a version that has their definition and can read their data.',
    table(['Saga', 'Count', 'Steps', 'Cause', 'Example'], groups.map(each =>
      [each.saga, (each.stillCounting ? 'at least ' : '') + count(each.count), each.steps, each.reason,
        name({ key: each.keys[0] })])));
}

function held(id, title, entries, heads) {
  return section(id, title, entries.length ? '' : 'none', entries.length ? table(heads, entries.map(each =>
    [each.name, each.holder, each.token, time(each.endsInMillis / 1000)])) : null);
}

function sections(all) {
  const tasks = all.tasks;
  const parked = all.sagas.filter(each => each.isParked);
  const running = all.sagas.filter(each => !each.isParked);
  // The lists of a store that could not be read are empty, which must not be shown as "none".
  const isRead = all.isComplete || [all.sagas, all.requests, all.locks, all.leaders, all.jobs, all.waiting.sagas].some(each => each.length);
  return [
    tasks.queues.length && queues(tasks),
    tasks.failing.length && failingTasks(tasks),
    tasks.blockedKeys.length && blockedKeys(tasks),
    tasks.deadLetters.length && deadLetters(tasks),
    all.stranded.length && strandedSagas(all.stranded),
    parked.length && section('parked', 'Sagas that need attention',
      'A step has exhausted its retries. Fix the cause and retry, or complete the work manually.',
      table(['Saga', 'Step', 'Error', ''], parked.map(each =>
        saga(each, each.canBeUndone ? ['retry', 'skip', 'cancel', 'force'] : ['retry', 'skip', 'force'])))),
    all.requests.length && section('requests', 'Unresolved requests',
      'The outcome is unknown. Check whether the request took effect, for example at the payment provider.',
      table(['Endpoint', 'Idempotency key', 'User', 'Started (UTC)', 'Error', ''], all.requests.map(request))),
    all.unreadable.length && section('unreadable', 'Entries that this version cannot read', '',
      table(['Key'], all.unreadable.map(each => [each]))),
    tasks.running.length && runningTasks(tasks),
    all.taskProblems.length && localProblems(all.taskProblems),
    all.recurring.length && recurringTasks(all),
    all.waiting.sagas.length && waitingSagas(all.waiting),
    tasks.delayed.length && delayedTasks(tasks),
    isRead && section('sagas', 'Running sagas', running.length ? '' : 'none', running.length ?
      table(['Saga', 'Step', 'State', ''], running.map(each => saga(each, each.canBeUndone ? ['cancel'] : []))) : null),
    isRead && held('locks', 'Locks', all.locks, ['Resource', 'Holder', 'Fencing token', 'Lease expires in']),
    isRead && held('leaders', 'Leaders', all.leaders, ['Election', 'Holder', 'Fencing token', 'Lease expires in']),
    isRead && held('jobs', 'Jobs', all.jobs, ['Job', 'Last run by', 'Fencing token', 'Next run allowed in']),
    isRead && !all.isComplete && section('truncated', 'List truncated', 'Only the first sagas, requests, locks, leaders and jobs are shown.'),
  ].filter(Boolean);
}

// Replaces the sections of a container, but keeps the keyboard's focus, and a section whose text
// the operator is about to copy.
function replace(container, parts) {
  const focused = container.contains(document.activeElement) ? document.activeElement : null;
  const home = focused?.closest('section')?.id;
  const selection = getSelection();
  const kept = [...container.children].find(old => !selection.isCollapsed
    && old.contains(selection.anchorNode) && parts.some(each => each.id === old.id));
  [...container.children].filter(old => old !== kept).forEach(old => old.remove());
  if (kept) {
    const place = parts.findIndex(each => each.id === kept.id);
    kept.classList.add('frozen');
    kept.before(...parts.slice(0, place));
    kept.after(...parts.slice(place + 1));
  } else {
    container.append(...parts);
  }
  if (focused && !focused.isConnected && $(home)) {
    const same = [...$(home).querySelectorAll('[data-focus]')].find(each => each.dataset.focus === focused.dataset.focus);
    (same ?? $(home)).focus({ preventScroll: true });
  }
}

function show(all) {
  user = all.user;
  $('store').textContent = all.store;
  $('when').textContent = 'read at ' + new Date(Date.now() - all.ageMillis).toLocaleTimeString();
  document.title = (all.problems.length ? `(${all.problems.length}) ` : '') + 'Synod operations';
  const parts = sections(all);
  replace($('content'), [problems(all, parts), ...parts]);
}

function tell(text, bad) {
  $('message').textContent = text;
  $('message').className = bad ? 'bad' : '';
}

function problem(answer, body) {
  if (answer.redirected || answer.status === 401) return 'Authentication is required. Reload the page to sign in.';
  if (answer.status === 405) return 'This page is read-only: management.endpoint.synod.access is not "unrestricted".';
  if (answer.status === 403 && !body.message) return 'Access denied: the operator role or the CSRF token is missing.';
  return body.message || 'The request failed with status ' + answer.status + '.';
}

// Returns the body of a response that has the given key, or an error for the operator.
async function read(query, key) {
  try {
    const answer = await fetch(endpoint + query,
      { headers: { Accept: 'application/json' }, signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    const body = await answer.json().catch(() => ({}));
    return body[key] ? { body } : { error: problem(answer, body) };
  } catch (failure) {
    return { error: 'The application is unreachable or does not respond.' };
  }
}

async function load() {
  const { body, error } = await read('?cached=true', 'problems');
  if (error) {
    // What was true a moment ago must not pass for the current state.
    $('content').replaceChildren();
    document.title = '(?) Synod operations';
    tell(error, true);
  } else {
    // A dialog returns the focus to the button that opened it, so that button has to stay.
    if (!$('dialog').open) show(body);
    if ($('message').textContent === loadError) tell('', false);
  }
  loadError = error ?? '';
}

async function search(id) {
  searched = id;
  if (!id) return $('results').replaceChildren();
  if (!$('found')) replace($('results'), [section('found', `Search: ${id}`, 'Searching…')]);
  const { body, error } = await read('?id=' + encodeURIComponent(id), 'unchecked');
  if (id === searched) replace($('results'), [body ? searchResults(body) : section('found', `Search: ${id}`, error)]);
}

function field(each, value) {
  const input = each.choices.length
    ? element('select', null, ...['', ...each.choices].map(choice => element('option', choice)))
    : element('input', null);
  input.dataset.field = each.name;
  input.required = each.required;
  input.value = value ?? '';
  return element('label', `${each.name} (${each.type}${each.required ? '' : ', optional'}) `, input);
}

function ask(entry, action) {
  const [label, effect] = ACTIONS[action];
  $('question').textContent = `${label}: ${name(entry)}`;
  $('effect').textContent = effect(entry);
  $('yes').textContent = label;
  $('fields').replaceChildren(...(action === 'signal' ? entry.fields : []).map(each =>
    field(each, draft?.key === entry.key ? draft.values.get(each.name) : '')));
  $('nameLabel').hidden = user !== '';
  $('name').required = user === '';
  $('reason').required = true;
  $('reason').value = '';
  $('dialog').returnValue = '';
  $('dialog').onclose = () => { if ($('dialog').returnValue === 'yes') decide(entry, action); };
  $('dialog').showModal();
  ($('fields').querySelector('[data-field]') ?? (user === '' && !$('name').value ? $('name') : $('reason'))).focus();
}

// Spring Security expects the value of its cookie with csrf.spa() and in WebFlux, and the token of
// the request by default. It rejects a wrong token before the action, so trying both is safe.
async function post(path, decision) {
  const send = csrf => fetch(endpoint + path, { method: 'POST', body: JSON.stringify(decision),
    headers: { 'Content-Type': 'application/json', Accept: 'application/json', ...csrf } });
  const cookie = document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]+)/);
  const first = cookie && await send({ 'X-XSRF-TOKEN': decodeURIComponent(cookie[1]) });
  if (first && first.status !== 401 && first.status !== 403) return first;
  const header = (await (await fetch(endpoint + '/csrf')).text()).match(/^([\w-]+): (\S+)$/);
  return header ? send({ [header[1]]: header[2] }) : first || send({});
}

function submit(entry, action, because) {
  const common = { key: entry.key, token: entry.token ?? 'any', because };
  if (action !== 'signal') return post('', { action: ACTIONS[action][2] ?? action, ...common });
  const values = new URLSearchParams([...$('fields').querySelectorAll('[data-field]')]
    .filter(input => input.value !== '').map(input => [input.dataset.field, input.value]));
  draft = { key: entry.key, values };
  return post('/signal', { fields: values.toString(), ...common });
}

async function decide(entry, action) {
  const because = (user === '' ? $('name').value.trim() + ': ' : '') + $('reason').value.trim();
  try {
    const answer = await submit(entry, action, because);
    const body = await answer.json().catch(() => ({}));
    // An expired session redirects to the login form, whose status is 200.
    const isDone = answer.ok && !answer.redirected;
    const result = ['retryAll', 'pause', 'resume'].includes(action) ? body.message : 'Recorded.';
    tell(isDone ? `${ACTIONS[action][0]}: ${name(entry)}. ${result}` : problem(answer, body), !isDone);
    if (isDone) draft = null;
    if (isDone && action === 'payload') {
      $('subject').textContent = 'Payload: ' + name(entry);
      $('payload').textContent = body.message;
      $('viewer').showModal();
    }
  } catch (failure) {
    tell('No response: the action may or may not have been applied.', true);
  }
  load();
  search(searched);
}

// The server shares its reads among all pages, and repeats the slow ones less often.
async function refresh(isFirst) {
  try {
    if (isFirst || !$('dialog').open && !document.hidden) await load();
  } finally {
    setTimeout(refresh, REFRESH_MILLIS, false);
  }
}

$('search').onsubmit = event => {
  event.preventDefault();
  $('results').replaceChildren();
  search($('id').value.trim());
};
$('id').oninput = () => { if (!$('id').value) search(''); };
refresh(true);

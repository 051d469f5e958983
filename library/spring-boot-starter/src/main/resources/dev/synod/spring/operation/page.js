'use strict';
const endpoint = location.pathname.replace(/\/page\/?$/, '');
const $ = id => document.getElementById(id);
let user = '';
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
  cancelTask: ['Cancel task', t => 'The task will never run again. Earlier attempts may have had an effect.'
    + (t.blocksKey ? ' The later tasks of its key will run without it.' : '')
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
    button.onclick = () => ask(entry, action);
    return button;
  }));
  cell.className = 'actions';
  return cell;
}

function section(title, note, content) {
  const made = element('section', null, element('h2', title));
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

const time = seconds => seconds < 120 ? seconds.toFixed(0) + ' s'
  : seconds < 7200 ? (seconds / 60).toFixed(0) + ' min'
  : seconds < 172800 ? (seconds / 3600).toFixed(0) + ' h' : (seconds / 86400).toFixed(0) + ' d';

const count = number => number.toLocaleString('en-US');

function deadLetters(tasks) {
  const total = tasks.queues.reduce((sum, each) => sum + each.dead, 0);
  const shown = tasks.deadLetters.length;
  return section('Dead letters', 'These tasks are no longer retried. Fix the cause and retry, or cancel them.'
    + (shown < total ? ` Showing ${count(shown)} of ${count(total)}, the oldest of each queue.` : ''),
    table(['Task', 'Key', 'Attempts', 'Age', 'Error', ''], tasks.deadLetters.map(each =>
      [name(each), (each.orderingKey ?? '') + (each.blocksKey ? ' (blocked)' : ''), count(each.attempts),
        time(each.ageMillis / 1000), each.reason, buttons(each, ['retryTask', 'cancelTask', 'payload'])])));
}

function queues(tasks) {
  return section('Task queues', '', table(['Queue', 'Backlog', 'Oldest', 'Running', 'Dead letters', ''],
    tasks.queues.map(each => [each.name, count(each.backlog), each.backlog ? time(each.oldestMillis / 1000) : '',
      count(each.running), count(each.dead), buttons(each, each.dead ? ['retryAll'] : [])])));
}

function waitingSagas(waiting) {
  return section('Waiting sagas', waiting.isComplete ? ''
    : `Showing the first ${count(waiting.sagas.length)}. Use “synod saga list --waiting” for all.`,
    table(['Saga', 'Step', 'Waits for', 'Deadline (UTC)', ''], waiting.sagas.map(each =>
      [name(each), each.step, each.problem || (each.signal ? 'signal ' + each.signal : 'timer'),
        instant(each.deadline, 'not recorded'),
        buttons(each, [...each.signal ? ['signal'] : [], ...each.canBeUndone ? ['cancel'] : []])])));
}

function strandedSagas(groups) {
  return section('Stranded sagas', 'An instance cannot continue these sagas, even after a signal or a timeout. '
    + 'Unless a deployment is in progress, deploy a version that has their definition and can read their data.',
    table(['Saga', 'Count', 'Steps', 'Cause', 'Example'], groups.map(each =>
      [each.saga, (each.stillCounting ? 'at least ' : '') + count(each.count), each.steps, each.reason,
        name({ key: each.keys[0] })])));
}

const PROBLEMS = { STUCK: 'Stuck handler', SLOW: 'Slow handler', BLOCKING: 'Slow handlers in all slots', UNREADABLE: 'Unreadable payload', CRASHED: 'Crashed attempts' };

function taskProblems(title, groups) {
  return section(title, 'These are the tasks of the instance that serves this page. Other instances may have more.',
    table(['Queue', 'Problem', 'Count', 'Oldest tasks'], groups.map(each =>
      [each.queue, PROBLEMS[each.kind], count(each.count), element('td', null, ...each.oldest.map(task =>
        element('div', `${task.id} (${time(task.durationMillis / 1000)}): ${task.reason}`)))])));
}

function show(all) {
  user = all.user;
  $('store').textContent = all.store;
  $('when').textContent = new Date().toLocaleTimeString();
  const parked = all.sagas.filter(each => each.isParked);
  const running = all.sagas.filter(each => !each.isParked);
  const slow = all.taskProblems.filter(each => each.kind === 'SLOW');
  const troubled = all.taskProblems.filter(each => each.kind !== 'SLOW');
  const parts = [];
  const waiting = parked.length + all.requests.length + all.unreadable.length
    + all.tasks.deadLetters.length + all.tasks.error.length + all.stranded.length + troubled.length;
  // A truncated list may hide an entry that needs attention.
  const isComplete = all.isComplete && all.tasks.isComplete;
  if (!waiting) parts.push(section(isComplete ? 'No action required' : 'No action required for the listed entries', ''));
  if (all.tasks.error) parts.push(section('Task queues are unavailable', all.tasks.error));
  if (all.stranded.length) parts.push(strandedSagas(all.stranded));
  if (troubled.length) parts.push(taskProblems('Tasks that need attention', troubled));
  if (parked.length) parts.push(section('Sagas that need attention',
    'A step has exhausted its retries. Fix the cause and retry, or complete the work manually.',
    table(['Saga', 'Step', 'Error', ''], parked.map(each =>
      saga(each, each.canBeUndone ? ['retry', 'skip', 'cancel', 'force'] : ['retry', 'skip', 'force'])))));
  if (all.tasks.deadLetters.length) parts.push(deadLetters(all.tasks));
  if (all.requests.length) parts.push(section('Unresolved requests',
    'The outcome is unknown. Check whether the request took effect, for example at the payment provider.',
    table(['Endpoint', 'Idempotency key', 'User', 'Started (UTC)', 'Error', ''], all.requests.map(request))));
  if (all.unreadable.length) parts.push(section('Entries that this version cannot read', '',
    table(['Key'], all.unreadable.map(each => [each]))));
  parts.forEach(each => { if (waiting) each.className = 'wait'; });
  if (all.tasks.queues.length) parts.push(queues(all.tasks));
  if (slow.length) parts.push(taskProblems('Long-running tasks', slow));
  if (all.waiting.sagas.length) parts.push(waitingSagas(all.waiting));
  parts.push(section('Running sagas', running.length ? '' : 'none', running.length ?
    table(['Saga', 'Step', 'State', ''], running.map(each => saga(each, each.canBeUndone ? ['cancel'] : []))) : null));
  for (const [title, held, of, end] of [['Locks', all.locks, 'Resource', 'Lease expires in'],
      ['Leaders', all.leaders, 'Election', 'Lease expires in'], ['Jobs', all.jobs, 'Job', 'Next run allowed in']]) {
    parts.push(section(title, held.length ? '' : 'none', held.length ?
      table([of, title === 'Jobs' ? 'Last run by' : 'Holder', 'Fencing token', end], held.map(each =>
        [each.name, each.holder, each.token, time(each.endsInMillis / 1000)])) : null));
  }
  if (!isComplete && !all.tasks.error || !all.isComplete) parts.push(section('List truncated', 'Only the first entries of each kind are shown.'));
  $('content').replaceChildren(...parts);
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

async function load() {
  const shown = loadError;
  try {
    const answer = await fetch(endpoint, { headers: { Accept: 'application/json' } });
    const body = await answer.json().catch(() => ({}));
    loadError = body.sagas ? '' : problem(answer, body);
    if (body.sagas) show(body); else $('content').replaceChildren();
  } catch (failure) {
    loadError = 'The application is unreachable.';
  }
  if (loadError) tell(loadError, true);
  else if ($('message').textContent === shown) tell('', false);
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
    const result = action === 'retryAll' ? body.message : 'Recorded.';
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
}

// A large store is read less often, so that an open page keeps it busy at most a tenth of the time.
async function refresh(isFirst) {
  const began = performance.now();
  if (isFirst || !$('dialog').open && !document.hidden) await load();
  setTimeout(refresh, Math.max(5000, 9 * (performance.now() - began)), false);
}

refresh(true);

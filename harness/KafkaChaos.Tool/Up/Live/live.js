'use strict';
// The server decides and words everything. This script asks it for a view a few times a second, and posts the buttons' steps.
// Every text goes into a text node, so no name and no message is ever read as markup.
const POLL_INTERVAL = 250;
const RETRY_INTERVAL = 2000;
const SECONDS_OF_RATES = 60;
const DESIGN_WIDTH = 1280, DESIGN_HEIGHT = 720;
const QUESTIONS = ['quorum', 'writing', 'records'];

const base = location.pathname.replace(/\/+$/, '');
const $ = id => document.getElementById(id);
const radios = [...document.querySelectorAll('#map input')];
const buttons = [...document.querySelectorAll('#actions button')];
const rates = new Map();
const drawn = new WeakMap();

let actions = [];
let isBusy = false;
let hasEnded = false;
let changes = 0;
let wake = () => {};

function make(tag, properties, ...inside) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...inside);
  return element;
}

// The words beside a mark say the same, so a screen reader skips it.
function mark(tone) {
  const shape = $('marks').content.querySelector(`.${tone}`).cloneNode(true);
  shape.ariaHidden = 'true';
  return shape;
}

// An element that stays keeps its selection and its tooltip, and is not read aloud again.
function draw(element, value, contentOf) {
  const json = JSON.stringify(value);
  if (drawn.get(element) === json) return;
  drawn.set(element, json);
  element.replaceChildren(...contentOf(value));
}

function drawWords(element, words, hasRoomForDetail) {
  element.className = words?.tone ?? '';
  element.title = hasRoomForDetail ? '' : words?.detail ?? '';
  draw(element, words ?? null, () => words
    ? [make('b', {}, mark(words.tone), words.text), make('small', { className: hasRoomForDetail ? '' : 'hidden' }, words.detail)]
    : []);
}

function drawHeadline(words) {
  $('headline').className = words.tone;
  draw($('headline'), words, () => [mark(words.tone), words.text]);
}

function drawNotice(text, tone = '') {
  $('notice').className = tone;
  $('notice').replaceChildren(...tone ? [mark(tone)] : [], text);
}

function drawRates(rate) {
  const now = Math.floor(performance.now() / 1000);
  rates.set(now, rate);
  for (const second of rates.keys()) {
    if (second <= now - SECONDS_OF_RATES) rates.delete(second);
  }

  // The burst after an outage must not flatten the usual rate.
  const written = [...rates.values()].filter(Boolean).sort((a, b) => a - b);
  const top = 1.5 * (written[written.length >> 1] ?? 1);
  const bars = [...rates].map(([second, value]) =>
    `M${SECONDS_OF_RATES - 1 - now + second} 20v${-20 * Math.min(1, value / top)}h1V20z`);
  $('rates').setAttribute('d', bars.join(''));
}

function drawPartition(row) {
  const word = ({ text, isDown }) => isDown ? make('s', {}, text, make('span', { className: 'hidden' }, ' (down)')) : text;
  return make('tr', {},
    make('td', {}, mark(row.tone), row.name),
    make('td', {}, word(row.leader)),
    make('td', {}, ...row.isr.flatMap(replica => [', ', word(replica)]).slice(1)));
}

function drawButtons() {
  const isBlocked = isBusy || hasEnded;
  $('count').ariaDisabled = isBlocked;
  for (const button of buttons) {
    // A button that is really disabled would lose the keyboard's focus.
    button.ariaDisabled = isBlocked || !stepsOf(button).length;
  }
}

function drawView(view) {
  drawHeadline(view.headline);
  for (const tile of ['quorum', 'controller', 'producer']) drawWords($(tile), view[tile], true);
  drawRates(view.rate);
  for (const radio of radios) {
    const label = radio.parentElement, look = view.targets[radio.value];
    label.className = `${label.dataset.style} ${look.style}`;
    draw(label.lastChild, look.text, text => [text]);
  }

  actions = view.actions;
  for (const action of actions) {
    const cells = $(action.key).closest('tr').querySelectorAll('td');
    QUESTIONS.forEach((question, index) => drawWords(cells[index], action.predicted?.[question], false));
  }

  draw($('caveat'), view.caveat, text => [text]);
  if (view.lastFault) {
    draw($('last-title'), view.lastFault.title, text => [text]);
    for (const question of QUESTIONS) {
      const [predicted, happened] = $(`last-${question}`).querySelectorAll('td');
      drawWords(predicted, view.lastFault.predicted[question], false);
      drawWords(happened, view.lastFault.happened[question], true);
    }
  }

  draw($('partitions').tBodies[0], view.partitions, rows => rows.map(drawPartition));
  draw($('timeline'), view.timeline, lines =>
    lines.map(line => make('li', {}, make('span', {}, line.at), make('span', {}, line.text))));
}

const stepsOf = button => actions.find(action => action.key === button.id)?.steps ?? [];
const chosen = () => radios.find(radio => radio.checked);

// The status is 0 if nobody answers.
async function ask(path, body) {
  // With the page's own policy, some browsers would send "Origin: null", which the server refuses.
  const options = { referrer: '', referrerPolicy: 'same-origin' };
  if (body) Object.assign(options, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
  try {
    const response = await fetch(`${base}/${path}`, options);
    return { status: response.status, body: await response.json() };
  } catch {
    return { status: 0, body: { error: 'up does not answer' } };
  }
}

// The buttons' steps are void until a view comes that was asked for after this change.
function invalidate() {
  changes++;
  actions = [];
  drawButtons();
  wake();
}

async function post(button, doing, path, bodies) {
  if (button.ariaDisabled === 'true') return;
  isBusy = true;
  drawButtons();
  drawNotice(doing);
  // Whoever presses a button means what follows from it.
  let answer = await ask('expect-damage', {});
  for (const body of bodies) {
    answer = await ask(path, body);
    if (answer.status !== 200) break;
  }

  isBusy = false;
  invalidate();
  if (hasEnded) return;
  if (answer.status === 200) drawNotice('');
  else drawNotice(`${answer.status >= 400 && answer.status < 500 ? 'Refused' : 'Failed'}: ${answer.body.error}`, 'failed');
}

async function poll() {
  const changesBefore = changes;
  const { status, body } = await ask(`view/${chosen().value}`);
  if (changes !== changesBefore) return 0;

  const hadEnded = hasEnded;
  hasEnded = status !== 200;
  document.body.classList.toggle('ended', hasEnded);
  if (status === 500) {
    drawHeadline({ tone: 'untested', text: 'The state of the cluster is not known.' });
    drawNotice(body.error, 'failed');
  } else if (hasEnded) {
    drawHeadline({ tone: 'untested', text: 'The cluster has ended.' });
    if (!hadEnded) drawNotice('This is the last that was seen of it. The terminal in which up ran has the verdict.');
  } else {
    if (hadEnded) drawNotice('');
    drawView(body);
  }

  drawButtons();
  return hasEnded ? RETRY_INTERVAL : POLL_INTERVAL;
}

function choose() {
  $('chosen').textContent = chosen().dataset.title;
  for (const cell of document.querySelectorAll('#actions td')) drawWords(cell, null, false);
  invalidate();
}

function fitScreen() {
  document.body.style.zoom = Math.max(1, Math.min(innerWidth / DESIGN_WIDTH, innerHeight / DESIGN_HEIGHT));
}

async function run() {
  addEventListener('resize', fitScreen);
  fitScreen();
  $('map').addEventListener('change', choose);
  for (const button of buttons) {
    const doing = () => `${button.textContent} ${chosen().dataset.title}: waiting until that is proved…`;
    button.addEventListener('click', () => post(button, doing(), 'steps', stepsOf(button)));
  }

  const counting = 'Undoing all faults, waiting for the recovery, and reading every record back…';
  $('count').addEventListener('click', () => post($('count'), counting, 'count', [{}]));
  (chosen() ?? radios[0]).checked = true;
  choose();
  drawNotice('Choose a site, a zone or a node, and break it.');
  for (;;) {
    const pause = await poll();
    await new Promise(resolve => { wake = resolve; setTimeout(resolve, pause); });
  }
}

run();

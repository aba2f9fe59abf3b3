// Keeps the page live: told of a change, it fetches the part that changes and exchanges what differs, so that focus and reading place stay.
(() => {
  'use strict';
  const SILENT = 3000; // a beat comes every second, and the fastest failover takes longer than this
  const QUIET = 25000; // after this, a request or a stream is given up
  const OLD = 8000; // a change comes every five seconds
  const AGAIN = 2000; // between two tries to open the stream
  const link = document.getElementById('link');
  const news = document.getElementById('news');
  const sifter = document.getElementById('sift');
  const wanted = document.getElementById('wanted');
  const sifted = document.getElementById('sifted');
  let stream, opened, heard = 0, shown = Date.now(), owed = 0, fetching = false, again = false;

  const view = () => document.getElementById('view');

  function say(state) {
    if (link.dataset.state === state) return;
    link.dataset.state = state;
    link.textContent = link.dataset[state];
    link.classList.toggle('lost', state === 'lost');
    view().classList.toggle('lost-view', state === 'lost');
    // Another city may be primary by now.
    if (state === 'lost') for (const claim of view().querySelectorAll('.now, .light')) claim.textContent = view().dataset.unknown;
  }

  function announce() {
    const summary = document.getElementById('summary');
    const text = summary ? summary.textContent.replace(/\s+/g, ' ').trim() : '';
    if (news.textContent !== text) news.textContent = text;
  }

  // Exchanges the smallest parts that differ. `to` is taken apart.
  function patch(from, to) {
    if (from.isEqualNode(to)) return;
    const before = [...from.children], after = [...to.children];
    const alike = from.cloneNode(false).isEqualNode(to.cloneNode(false)) && !hasText(from) && !hasText(to) &&
      before.length > 0 && before.length === after.length && before.every((kid, i) => kid.id === after[i].id);
    if (alike) before.forEach((kid, i) => patch(kid, after[i]));
    else from.replaceWith(to);
  }

  function hasText(node) {
    return [...node.childNodes].some((n) => n.nodeType === Node.TEXT_NODE && n.textContent.trim() !== '');
  }

  // Times in the reader's own zone. What the server wrote, in UTC, becomes the title.
  const zone = new Intl.DateTimeFormat(document.documentElement.lang, { year: 'numeric', month: '2-digit', day: '2-digit',
    hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23', timeZoneName: 'short' });

  function localise(view) {
    for (const time of view.querySelectorAll('time')) {
      const at = Object.fromEntries(zone.formatToParts(new Date(time.dateTime)).map((part) => [part.type, part.value]));
      const utc = time.textContent;
      const own = utc.replace(/(\d{4}-\d\d-\d\d )?\d\d:\d\d(:\d\d)? UTC/, (_, day, seconds) => (day ? `${at.year}-${at.month}-${at.day} ` : '') +
        `${at.hour}:${at.minute}${seconds ? ':' + at.second : ''} ${at.timeZoneName}`);
      if (own !== utc) {
        time.textContent = own;
        time.title = utc;
      }
    }
  }

  // Leaves the rows whose names hold every word that is wanted, and all of an estate whose own name does.
  function sift(view) {
    const words = wanted.value.toLowerCase().split(/\s+/).filter((word) => word !== '');
    const named = (part, also) => words.every((word) => (part.dataset.names + ' ' + also).toLowerCase().includes(word));
    const estates = [...view.querySelectorAll('.estate')];
    for (const estate of estates) {
      const whole = named(estate, '');
      const rows = [...estate.querySelectorAll('tr[data-names]')];
      for (const row of rows) row.hidden = !whole && !named(row, estate.dataset.names);
      estate.hidden = !whole && rows.every((row) => row.hidden);
      for (const table of estate.querySelectorAll('.scroll')) {
        table.hidden = [...table.querySelectorAll('tr[data-names]')].every((row) => row.hidden);
        table.previousElementSibling.hidden = table.hidden;
      }
    }
    const left = estates.filter((estate) => !estate.hidden).length;
    const text = words.length === 0 ? '' : sifted.dataset.some.replace('%1', left).replace('%2', estates.length);
    if (sifted.textContent !== text) sifted.textContent = text;
  }

  async function refresh() {
    if (fetching) { again = true; return; }
    fetching = true;
    owed ||= Date.now();
    try {
      const answer = await fetch('/view?lang=' + document.documentElement.lang, { cache: 'no-store', signal: AbortSignal.timeout(QUIET) });
      if (answer.status === 401) { location.reload(); return; }
      if (answer.ok || answer.status === 403) {
        const fresh = view().cloneNode(false);
        fresh.append(...new DOMParser().parseFromString(await answer.text(), 'text/html').body.childNodes);
        localise(fresh);
        sift(fresh);
        for (const open of view().querySelectorAll('details[open]')) fresh.querySelector('#' + CSS.escape(open.id))?.setAttribute('open', '');
        const focused = document.activeElement && document.activeElement.id;
        patch(view(), fresh);
        if (focused && document.getElementById(focused)) document.getElementById(focused).focus();
        announce();
        shown = Date.now();
        owed = 0;
        say('live');
      }
    } catch (e) {
      // What is shown grows old, and watch() says so.
    } finally {
      fetching = false;
      if (again) { again = false; refresh(); }
    }
  }

  function listen() {
    if (stream) stream.close();
    stream = new EventSource('/events');
    opened = Date.now();
    let missed = true; // what changed while no stream was open
    stream.addEventListener('error', () => { missed = true; });
    for (const event of ['beat', 'change']) stream.addEventListener(event, () => {
      heard = Date.now();
      if (event === 'change' || missed || link.dataset.state === 'lost' || heard - shown > OLD) refresh();
      missed = false;
    });
  }

  // A browser never opens a stream again that was refused, as by an ingress while the operator starts. Nor does it notice a dead line.
  function watch() {
    const now = Date.now();
    if (now - Math.max(heard, shown) > SILENT || owed && now - owed > SILENT) say('lost');
    if (now - Math.max(heard, opened) > QUIET || stream.readyState === EventSource.CLOSED && now - opened > AGAIN) {
      listen();
      refresh();
    }
  }

  sifter.hidden = false;
  sifter.addEventListener('submit', (event) => event.preventDefault());
  wanted.addEventListener('input', () => sift(view()));
  document.addEventListener('keydown', (event) => {
    if (event.key === '/' && !event.ctrlKey && !event.metaKey && !event.altKey && !event.target.closest('input, select, textarea')) {
      event.preventDefault();
      wanted.focus();
    } else if (event.key === 'Escape' && event.target === wanted) {
      wanted.value = '';
      sift(view());
    }
  });
  localise(view());
  sift(view()); // a browser that goes back keeps what was wanted

  say('connecting');
  announce();
  listen();
  setInterval(watch, 250);
})();

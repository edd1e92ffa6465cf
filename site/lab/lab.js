// Shows the playground or the forecast of a cluster, as the address says.
import * as cluster from './cluster.js';
import { find } from './dom.js';
import { copy } from './link.js';
import { isLocal } from './planner.js';
import * as playground from './playground.js';

function route() {
  const address = new URLSearchParams(document.location.hash.slice(1));
  const isCluster = address.has('cluster') || (isLocal && !address.size);
  find('#playground').hidden = isCluster;
  find('#cluster').hidden = !isCluster;
  for (const tab of document.querySelectorAll('.tabs a')) {
    if ((tab.hash === '#cluster') === isCluster) tab.setAttribute('aria-current', 'page');
    else tab.removeAttribute('aria-current');
  }
  if (isCluster) cluster.open(address.get('cluster'));
  else playground.open(address);
}

// `kubectl drainplan lab` has no other page.
if (isLocal) find('.brand').removeAttribute('href');
find('#share').addEventListener('click', (event) => copy(event.target, playground.toAddress()));
addEventListener('hashchange', route);
route();

// Adds a link to the lab to mdBook's pages, and makes them usable with a keyboard and a screen reader.
const lab = document.createElement('a');
lab.href = document.querySelector('meta[name=lab]')?.getAttribute('content') ?? '';
lab.textContent = 'Lab';
document.querySelector('.right-buttons')?.prepend(lab);

// The keyboard can scroll only what can get the focus. mdBook would turn the page on an arrow key.
for (const wide of document.querySelectorAll('pre > code, .table-wrapper')) {
  wide.setAttribute('tabindex', '0');
  wide.addEventListener('keydown', (event) => {
    if (event instanceof KeyboardEvent && event.key.startsWith('Arrow')) event.stopPropagation();
  });
}
document.querySelector('.menu-bar')?.setAttribute('role', 'banner');

// The switch of the menu is a label, which the keyboard cannot reach. A button takes its place.
const label = document.getElementById('mdbook-sidebar-toggle');
if (label) {
  const button = document.createElement('button');
  button.className = label.className;
  button.ariaLabel = button.title = label.title;
  button.append(...label.childNodes);
  button.addEventListener('click', () => label.click());
  label.before(button);
  label.style.display = 'none';
}

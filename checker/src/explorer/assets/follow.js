// Keeps a page up to date: it loads again when its file has changed, and shows each result of the checks as it comes.
"use strict";
(async () => {
  const PAUSE = 1000;
  let shown = null;
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, PAUSE));
    // The explorer has been stopped if it does not answer.
    const text = await fetch("/status").then((response) => response.text(), () => null);
    if (text === null) return;

    const status = new DOMParser().parseFromString(text, "text/html").querySelector("#checks");
    if (status.dataset.revision !== document.body.dataset.revision) return location.reload();
    const checks = document.querySelector("#checks");
    shown ??= checks?.innerHTML;
    if (checks && status.innerHTML !== shown) {
      shown = status.innerHTML;
      checks.replaceChildren(...status.childNodes);
    }
  }
})();

// The filter of the summary page.

/** Shows the results that have a checked outcome and contain every word of the filter. */
function filter() {
  const words = document.getElementById("filter").value.toLowerCase().split(/\s+/);
  const outcomes = [...document.querySelectorAll(":checked")].map(box => box.value);
  const results = [...document.querySelectorAll(".results li")];
  for (const result of results) {
    const text = result.textContent.toLowerCase();
    result.hidden = !outcomes.includes(result.dataset.outcome) || !words.every(word => text.includes(word));
  }
  const shown = results.filter(result => !result.hidden);
  document.getElementById("shown").value = `${shown.length} of ${results.length} shown`;
}

addEventListener("input", filter);
// After "Back", the browser restores the controls without an input event.
addEventListener("pageshow", () => setTimeout(filter));

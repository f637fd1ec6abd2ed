// Returns the texts whose contrast is below the 4.5 of WCAG 2, level AA.
const luminance = (colour) => {
  const channels = colour.match(/[\d.]+/g).map((value) => value / 255);
  const [red, green, blue] = channels.map((own) => (own <= 0.04045 ? own / 12.92 : ((own + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
};
const background = (element) => {
  const colour = getComputedStyle(element).backgroundColor;
  return colour === "rgba(0, 0, 0, 0)" ? background(element.parentElement) : colour;
};
// A text in a drawing follows its box, if it has one.
const behind = (text) =>
  text.previousElementSibling?.matches("rect") ? getComputedStyle(text.previousElementSibling).fill : background(text);
const colours = (element) =>
  element instanceof SVGElement
    ? [getComputedStyle(element).fill, behind(element)]
    : [getComputedStyle(element).color, background(element)];
const isFaint = (element) => {
  const [text, ground] = colours(element).map(luminance);
  return Math.max(text / ground, ground / text) < 4.5;
};
return [...document.querySelectorAll("body :not(svg, svg *), .lifecycle text")].filter(isFaint).map((own) => own.textContent);

package dev.ordeal.architecture;

import static java.util.stream.Collectors.joining;

import dev.ordeal.names.Internal;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes what a program in another package can do with one type, one line per capability. A
 * change is compatible if every earlier line still holds.
 */
final class Signatures {
  static final String PREFIX = "dev.ordeal.";
  static final String EXTENSIBLE = "extensible";
  static final String ABSTRACT = "abstract ";
  static final String COMPONENTS = "components ";

  private static final Pattern COMMON_PACKAGES =
      Pattern.compile(
          "\\bdev\\.ordeal\\.|"
              + "\\bjava\\.(?:lang|io|time|nio\\.file|util(?:\\.function|\\.stream)?)\\.(?=[A-Z])");

  private final Class<?> type;
  private final Set<Class<?>> mentioned = new LinkedHashSet<>();
  private final Set<Type> visited = new LinkedHashSet<>();

  Signatures(Class<?> type) {
    this.type = type;
  }

  /** Whether it is offered to other programs. */
  static boolean isAccessible(Class<?> type) {
    return isAccessible(type.getModifiers())
        && !type.isAnnotationPresent(Internal.class)
        && (type.getEnclosingClass() == null || isAccessible(type.getEnclosingClass()));
  }

  private static boolean isAccessible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  /** The kind and the type parameters. */
  String kind() {
    String kind =
        type.isInterface()
            ? "interface"
            : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
    return kind + parameters(type.getTypeParameters());
  }

  /** Every line that holds, including those of inherited members. */
  Set<String> all() {
    Set<String> lines = new TreeSet<>(supertypeLines(_ -> true));
    if (isExtensible()) {
      lines.add(EXTENSIBLE);
    }
    for (Member member : members()) {
      String line = line(member);
      lines.add(line);
      // A member that has become public still serves the subclasses that use it.
      lines.add("protected " + line);
      if (canOverride(member)) {
        lines.add("overridable " + line);
      }
    }
    return lines;
  }

  /** The lines to store: {@link #all} without those that another stored line implies. */
  List<String> toStore() {
    // The hierarchy inside a library is not Ordeal's API.
    List<String> lines = new ArrayList<>(supertypeLines(each -> each.getName().startsWith(PREFIX)));
    Set<String> implied = new TreeSet<>();
    if (isExtensible()) {
      lines.add(EXTENSIBLE);
    }
    if (type.isRecord()) {
      String components = COMPONENTS + "(" + String.join(", ", components()) + ")";
      lines.add(components);
      implied.addAll(expand(components));
    }
    if (type.isEnum()) {
      implied.add("static " + name(type) + "[] values()");
      implied.add("static " + name(type) + " valueOf(String)");
    }
    Set<String> required = toImplement();
    implied.addAll(required);
    List<Member> own = new ArrayList<>();
    for (Member member : members()) {
      Class<?> owner = member.getDeclaringClass();
      if (owner != type && isAccessible(owner)) {
        implied.add(line(member));
      } else {
        own.add(member);
      }
    }
    Set<String> members = new TreeSet<>();
    required.forEach(method -> members.add(ABSTRACT + method));
    for (Member member : own) {
      if (!implied.contains(line(member))) {
        members.add((canOverride(member) ? "overridable " : "") + line(member));
      }
    }
    lines.addAll(members);
    return lines;
  }

  /** The lines of {@link #all} that a stored line stands for. */
  static List<String> expand(String stored) {
    if (stored.startsWith(ABSTRACT)) {
      return List.of("overridable " + stored.substring(ABSTRACT.length()));
    }
    if (!stored.startsWith(COMPONENTS)) {
      return List.of(stored);
    }
    List<String> components = componentsIn(stored);
    List<String> lines = new ArrayList<>();
    lines.add(
        components.stream()
            .map(component -> component.substring(0, component.lastIndexOf(' ')))
            .collect(joining(", ", "new(", ")")));
    components.forEach(component -> lines.add(component.replace("...", "[]") + "()"));
    return lines;
  }

  static List<String> componentsIn(String stored) {
    String list = stored.substring(COMPONENTS.length() + 1, stored.length() - 1);
    return list.isEmpty() ? List.of() : List.of(list.split(", "));
  }

  /** The type and name of each record component. */
  List<String> components() {
    if (!type.isRecord()) {
      return List.of();
    }
    var components =
        Stream.of(type.getRecordComponents())
            .filter(each -> !isInternal(each.getAccessor()))
            .toArray(RecordComponent[]::new);
    Class<?>[] erased = Stream.of(components).map(each -> each.getType()).toArray(Class[]::new);
    boolean varargs =
        Stream.of(type.getDeclaredConstructors())
            .anyMatch(each -> each.isVarArgs() && Arrays.equals(each.getParameterTypes(), erased));
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < components.length; i++) {
      String name = name(components[i].getGenericType());
      boolean last = i == components.length - 1;
      texts.add((varargs && last ? asVarargs(name) : name) + " " + components[i].getName());
    }
    return texts;
  }

  /** The methods that a subtype in another package must implement. */
  Set<String> toImplement() {
    Set<String> lines = new TreeSet<>();
    if (isExtensible()) {
      // getMethods() resolves overriding, but returns only the public methods.
      Stream.concat(
              Stream.of(type.getMethods()),
              Stream.of(type.getDeclaredMethods())
                  .filter(method -> !Modifier.isPublic(method.getModifiers())))
          .filter(method -> Modifier.isAbstract(method.getModifiers()))
          .forEach(method -> lines.add(line(method)));
    }
    return lines;
  }

  /** The types in the signatures, the nested types, and the permitted subtypes. */
  Set<Class<?>> reachable() {
    if (isAccessible(type)) {
      var _ = kind();
      var _ = toStore();
      mentioned.addAll(List.of(type.getDeclaredClasses()));
      mentioned.removeIf(other -> !isAccessible(other));
    }
    if (type.isSealed() && !type.isAnnotationPresent(Internal.class)) {
      mentioned.addAll(List.of(type.getPermittedSubclasses()));
    }
    return mentioned;
  }

  private boolean isExtensible() {
    return !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface()
            || Stream.of(type.getDeclaredConstructors())
                .anyMatch(constructor -> isAccessible(constructor.getModifiers())));
  }

  private boolean canOverride(Member member) {
    return member instanceof Method
        && isExtensible()
        && (member.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) == 0;
  }

  private Set<String> supertypeLines(Predicate<Class<?>> follow) {
    Set<String> lines = new TreeSet<>();
    for (Type supertype : supertypes(type, follow).toList()) {
      Class<?> raw = raw(supertype);
      boolean implicit =
          raw == Object.class
              || raw == Record.class
              || (type.isEnum() && raw.isAssignableFrom(Enum.class));
      if (!implicit && isAccessible(raw)) {
        lines.add("is " + name(supertype));
      }
    }
    return lines;
  }

  private static Stream<Type> supertypes(Class<?> type, Predicate<Class<?>> follow) {
    if (!follow.test(type)) {
      return Stream.empty();
    }
    return Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .flatMap(direct -> Stream.concat(Stream.of(direct), supertypes(raw(direct), follow)));
  }

  private static Class<?> raw(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  private List<Member> members() {
    List<Member> members = new ArrayList<>(List.of(type.getDeclaredConstructors()));
    for (Type each : Stream.concat(Stream.of(type), supertypes(type, _ -> true)).toList()) {
      Class<?> owner = raw(each);
      members.addAll(List.of(owner.getDeclaredFields()));
      for (Method method : owner.getDeclaredMethods()) {
        // The static methods of an interface are not inherited.
        if (owner == type || !owner.isInterface() || !Modifier.isStatic(method.getModifiers())) {
          members.add(method);
        }
      }
    }
    members.removeIf(member ->
        member.isSynthetic() || !isAccessible(member.getModifiers()) || isInternal(member));
    return members;
  }

  /** The canonical constructor of a record is internal if one of its components is. */
  private boolean isInternal(Member member) {
    return ((AnnotatedElement) member).isAnnotationPresent(Internal.class)
        || (member instanceof Constructor<?> constructor
            && type.isRecord()
            && constructor.getParameterCount() == type.getRecordComponents().length
            && constructor.getParameterCount() > components().size());
  }

  private String line(Member member) {
    int modifiers = member.getModifiers();
    String start =
        (Modifier.isProtected(modifiers) ? "protected " : "")
            + (Modifier.isStatic(modifiers) ? "static " : "");
    return switch (member) {
      case Field field when field.isEnumConstant() -> "constant " + field.getName();
      case Field field ->
          start
              + (Modifier.isFinal(modifiers) ? "final " : "")
              + name(field.getGenericType())
              + " "
              + field.getName();
      case Method method ->
          start
              + (parameters(method.getTypeParameters()) + " ").stripLeading()
              + name(method.getGenericReturnType())
              + " "
              + method.getName()
              + arguments(method);
      case Constructor<?> constructor ->
          start
              + parameters(constructor.getTypeParameters())
              + (Modifier.isAbstract(type.getModifiers()) ? "super" : "new")
              + arguments(constructor);
      default -> throw new IllegalArgumentException("unknown kind of member: " + member);
    };
  }

  private String arguments(Executable executable) {
    String arguments =
        Stream.of(executable.getGenericParameterTypes()).map(this::name).collect(joining(", "));
    Stream.of(executable.getGenericExceptionTypes()).forEach(this::collect);
    String checked =
        Stream.of(executable.getGenericExceptionTypes())
            .filter(thrown -> !isUnchecked(thrown))
            .map(this::name)
            .sorted()
            .collect(joining(", "));
    return "("
        + (executable.isVarArgs() ? asVarargs(arguments) : arguments)
        + (checked.isEmpty() ? ")" : ") throws " + checked);
  }

  private static String asVarargs(String array) {
    return array.replaceFirst("\\[]$", "...");
  }

  private static boolean isUnchecked(Type thrown) {
    return thrown instanceof Class<?> plain
        && (RuntimeException.class.isAssignableFrom(plain) || Error.class.isAssignableFrom(plain));
  }

  private String parameters(TypeVariable<?>[] variables) {
    if (variables.length == 0) {
      return "";
    }
    return Stream.of(variables)
        .map(variable ->
            variable.getName()
                + " extends "
                + Stream.of(variable.getBounds()).map(this::name).collect(joining("&")))
        .map(text -> text.replaceFirst(" extends Object$", ""))
        .collect(joining(",", "<", ">"));
  }

  /** Has no space after a comma, so that a list of names can be split. */
  private String name(Type named) {
    collect(named);
    return COMMON_PACKAGES.matcher(named.getTypeName()).replaceAll("").replace(", ", ",");
  }

  private void collect(Type used) {
    if (!visited.add(used)) {
      return;
    }
    switch (used) {
      case Class<?> array when array.isArray() -> collect(array.getComponentType());
      case Class<?> plain -> mentioned.add(plain);
      case GenericArrayType array -> collect(array.getGenericComponentType());
      case ParameterizedType generic -> {
        collect(generic.getRawType());
        Stream.of(generic.getActualTypeArguments()).forEach(this::collect);
      }
      case WildcardType wildcard -> {
        Stream.of(wildcard.getUpperBounds()).forEach(this::collect);
        Stream.of(wildcard.getLowerBounds()).forEach(this::collect);
      }
      case TypeVariable<?> variable -> Stream.of(variable.getBounds()).forEach(this::collect);
      default -> throw new IllegalArgumentException("unknown kind of type: " + used);
    }
  }
}

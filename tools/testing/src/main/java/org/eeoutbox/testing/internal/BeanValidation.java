package org.eeoutbox.testing.internal;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.persistence.spi.PersistenceUnitInfo;
import jakarta.validation.Validation;
import jakarta.validation.ValidationException;
import jakarta.validation.ValidatorFactory;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.OutboxConfigurationException;
import org.jboss.weld.util.reflection.HierarchyDiscovery;
import org.jspecify.annotations.Nullable;

/** Fails the deployment if a server would check constraints that the test would silently ignore. */
class BeanValidation implements Extension {
    static final String DEPENDENCIES =
            "org.hibernate.validator:hibernate-validator-cdi:8.0.6.Final and org.glassfish.expressly:expressly:5.0.0";

    private static final ClassValue<Optional<Method>> VALIDATED_METHOD = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> bean) {
            return new HierarchyDiscovery(bean)
                    .getTypeMap().keySet().stream()
                            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                            .filter(BeanValidation::isValidated)
                            .findFirst();
        }
    };

    private @Nullable Method validated;

    /** Whether an implementation supplies the {@code Validator} bean, and validates the calls of methods. */
    static boolean isIntegratedWithCdi() {
        return Deployment.load("org.hibernate.validator.cdi.ValidationExtension")
                        .isPresent()
                || Deployment.load("org.apache.bval.cdi.BValExtension").isPresent();
    }

    void findValidatedMethod(@Observes ProcessManagedBean<?> event) {
        if (validated == null) {
            validated = VALIDATED_METHOD.get(event.getBean().getBeanClass()).orElse(null);
        }
    }

    void requireValidator(@Observes AfterDeploymentValidation event) {
        if (validated != null && !isIntegratedWithCdi()) {
            event.addDeploymentProblem(new OutboxConfigurationException(
                    missing(validated.getDeclaringClass().getName() + "." + validated.getName())));
        }
    }

    /** Checks that a unit's entities can be validated, and returns the properties that a server would add for that. */
    static Map<String, Object> propertiesFor(PersistenceUnitInfo unit, BeanManager beans) {
        String mode = unit.getProperties()
                .getProperty(
                        "jakarta.persistence.validation.mode",
                        unit.getValidationMode().name());
        if (mode.equalsIgnoreCase("none")) {
            return Map.of();
        }
        return unit.getManagedClassNames().stream()
                .flatMap(name -> Deployment.load(name).stream())
                .filter(type -> Annotations.within(type).stream().anyMatch(BeanValidation::isConstraint))
                .findFirst()
                .map(entity -> Provider.propertiesFor(entity, beans))
                .orElse(Map.of());
    }

    private static boolean isValidated(Method method) {
        boolean getter = method.getParameterCount() == 0 && method.getName().matches("(get|is).+");
        if (getter || Modifier.isStatic(method.getModifiers()) || Modifier.isPrivate(method.getModifiers())) {
            return false;
        }
        return Annotations.of(method).stream().anyMatch(each -> isConstraint(each) || is(each, "Valid"));
    }

    private static boolean isConstraint(Annotation annotation) {
        return Stream.of(annotation.annotationType().getAnnotations()).anyMatch(each -> is(each, "Constraint"));
    }

    private static boolean is(Annotation annotation, String simpleName) {
        return annotation.annotationType().getName().equals("jakarta.validation." + simpleName);
    }

    private static String missing(String place) {
        return place + " has constraints that a server checks, but this test has no validator for them. Add "
                + DEPENDENCIES + " as test dependencies.";
    }

    /** A class of its own, since an application without constraints need not have the API. */
    private static final class Provider {
        static Map<String, Object> propertiesFor(Class<?> entity, BeanManager beans) {
            if (isIntegratedWithCdi()) {
                // This factory's constraint validators can inject beans.
                Instance<ValidatorFactory> factory = beans.createInstance().select(ValidatorFactory.class);
                return Map.of("jakarta.persistence.validation.factory", factory.get());
            }
            try {
                Validation.buildDefaultValidatorFactory().close();
                return Map.of();
            } catch (ValidationException e) {
                throw new OutboxConfigurationException(missing(entity.getName()), e);
            }
        }
    }
}
